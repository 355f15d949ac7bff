package org.martlet.storageservice.seal;

import java.util.Base64;
import javax.crypto.Mac;
import org.martlet.common.model.Macs;
import org.martlet.common.model.Md5;

/// The key that a client sends with SSE-C. It is never stored or logged.
public final class CustomerKey {
  /// Bytes.
  public static final int LENGTH = 32;

  private final byte[] secret;

  /// @throws IllegalArgumentException if it does not have [#LENGTH] bytes
  public CustomerKey(byte[] secret) {
    if (secret.length != LENGTH) {
      throw new IllegalArgumentException("a key has " + LENGTH + " bytes, not " + secret.length);
    }
    this.secret = secret.clone();
  }

  /// The key's MD5 in Base64, as S3's headers have it.
  public String md5() {
    return Base64.getEncoder().encodeToString(Md5.digest().digest(secret));
  }

  byte[] derive(char purpose, byte[] input) {
    Mac mac = Macs.of("HmacSHA256", secret);
    mac.update((byte) purpose);
    return mac.doFinal(input);
  }

  @Override
  public String toString() {
    return "CustomerKey[hidden]";
  }
}
