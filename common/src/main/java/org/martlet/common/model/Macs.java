package org.martlet.common.model;

import java.security.GeneralSecurityException;
import java.security.Key;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// HMACs, with algorithms that every Java platform has.
public final class Macs {
  private Macs() {}

  public static Mac of(String algorithm, Key key) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(key);
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + algorithm, e);
    }
  }

  public static Mac of(String algorithm, byte[] key) {
    return of(algorithm, new SecretKeySpec(key, algorithm));
  }

  public static byte[] sha256(byte[] key, byte[] message) {
    return of("HmacSHA256", key).doFinal(message);
  }
}
