package org.martlet.storageservice.seal;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import org.martlet.storageservice.container.CustomerKeyFailure;

/// Recognises a [CustomerKey], and tells nothing about it.
///
/// @param text Base64 of a salt of 16 bytes, and of 16 bytes of its HMAC under the key
public record KeyCheck(String text) {
  private static final int HALF = 16;

  /// @throws IllegalArgumentException if the text is no check value
  public KeyCheck {
    if (Base64.getDecoder().decode(text).length != 2 * HALF) {
      throw new IllegalArgumentException("the check value of a key has another length");
    }
  }

  static KeyCheck of(CustomerKey key) {
    byte[] salt = new byte[HALF];
    new SecureRandom().nextBytes(salt);
    return new KeyCheck(Base64.getEncoder().withoutPadding().encodeToString(value(key, salt)));
  }

  private static byte[] value(CustomerKey key, byte[] salt) {
    return ByteBuffer.allocate(2 * HALF).put(salt).put(key.derive('c', salt), 0, HALF).array();
  }

  /// @throws CustomerKeyFailure if the key is missing, or is another one
  public void mustFit(Optional<CustomerKey> given) {
    if (!fits(given.orElseThrow(CustomerKeyFailure::missing))) {
      throw CustomerKeyFailure.wrong();
    }
  }

  public boolean fits(CustomerKey key) {
    byte[] stored = Base64.getDecoder().decode(text);
    return MessageDigest.isEqual(stored, value(key, Arrays.copyOf(stored, HALF)));
  }
}
