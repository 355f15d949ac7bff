package org.martlet.keymanager;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// A master key that its manager hands out, so that Martlet wraps with it.
///
/// - Shape: `docs/internals/master-keys.md`.
final class MasterKey {
  static final int BYTES = 32;
  private static final String FORMAT = "gcm1:";
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  private final SecretKeySpec key;

  /// The AES key is derived, since the material may be longer, or serve another program, too.
  MasterKey(byte[] material) {
    key =
        new SecretKeySpec(
            Hashing.hmacSha256(material).hashString("martlet master key gcm1", US_ASCII).asBytes(),
            "AES");
  }

  String wrap(byte[] secret) {
    byte[] nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    try {
      byte[] sealed = Bytes.concat(nonce, cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(secret));
      return FORMAT + Base64.getEncoder().encodeToString(sealed);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java platform has no AES-GCM", e);
    }
  }

  /// @return empty if another key has wrapped the text, or if it is damaged
  Optional<byte[]> unwrap(String wrapped) {
    if (!wrapped.startsWith(FORMAT)) {
      return Optional.empty();
    }
    try {
      byte[] sealed = Base64.getDecoder().decode(wrapped.substring(FORMAT.length()));
      return sealed.length < NONCE_BYTES + TAG_BYTES
          ? Optional.empty()
          : Optional.of(
              cipher(Cipher.DECRYPT_MODE, sealed)
                  .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES));
    } catch (IllegalArgumentException | AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java platform has no AES-GCM", e);
    }
  }

  private Cipher cipher(int mode, byte[] nonceFirst) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * 8, nonceFirst, 0, NONCE_BYTES));
    return cipher;
  }

  /// Tells keys apart, and reveals nothing of them.
  String fingerprint() {
    return Hashing.sha256().hashBytes(key.getEncoded()).toString().substring(0, 12);
  }
}
