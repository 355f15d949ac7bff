package org.martlet.storageservice.seal;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.martlet.common.model.Macs;

/// Encrypts ("seals") secrets before they are stored, and marks texts, so that this cluster
/// recognizes its own. Nobody can do either with only a disk of the cluster. The first key seals;
/// all keys can open.
///
/// - Shape of sealed content: version 1 (1 byte), nonce (12 bytes), AES-256-GCM of the content with
///   its tag (16 bytes more). Keys are HMAC-SHA256 of a purpose under the configured key.
/// - Threads: any; a change applies to all later calls.
public final class SealingKeys {
  private static final byte VERSION = 1;
  private static final int NONCE = 12;
  private static final int TAG = 16;
  private static final String HMAC = "HmacSHA256";

  private final AtomicLong revision = new AtomicLong();
  private volatile List<Pair> keys;

  /// The two keys that are derived from a configured one.
  private record Pair(SecretKeySpec sealing, SecretKeySpec marking) {
    static Pair of(byte[] configured) {
      SecretKeySpec key = new SecretKeySpec(configured, HMAC);
      return new Pair(
          new SecretKeySpec(hmac(key, "martlet sealing"), "AES"),
          new SecretKeySpec(hmac(key, "martlet marking"), HMAC));
    }

    private static byte[] hmac(SecretKeySpec key, String purpose) {
      return SealingKeys.hmac(key, purpose.getBytes(StandardCharsets.US_ASCII));
    }
  }

  /// @param configured at least one
  public SealingKeys(List<byte[]> configured) {
    this.keys = pairs(configured);
  }

  /// Replaces the keys.
  ///
  /// @param configured at least one
  public void change(List<byte[]> configured) {
    keys = pairs(configured);
    revision.incrementAndGet();
  }

  /// Rises whenever the keys are replaced.
  long revision() {
    return revision.get();
  }

  private static List<Pair> pairs(List<byte[]> configured) {
    if (configured.isEmpty()) {
      throw new IllegalArgumentException("there is no key to seal with");
    }
    return configured.stream().map(Pair::of).toList();
  }

  /// @param context describes the owner of the content, which opens only with the same context
  /// @param random must not be guessed
  public byte[] seal(byte[] content, String context, RandomGenerator random) {
    byte[] nonce = new byte[NONCE];
    random.nextBytes(nonce);
    try {
      Cipher cipher = cipher(Cipher.ENCRYPT_MODE, keys.getFirst(), nonce, context);
      byte[] sealed = new byte[1 + NONCE + content.length + TAG];
      sealed[0] = VERSION;
      System.arraycopy(nonce, 0, sealed, 1, NONCE);
      cipher.doFinal(content, 0, content.length, sealed, 1 + NONCE);
      return sealed;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has AES-GCM", e);
    }
  }

  /// The opened content; empty if it was sealed with another key or for another context, or if
  /// anything was changed since.
  public Optional<byte[]> open(byte[] sealed, String context) {
    if (sealed.length < 1 + NONCE + TAG || sealed[0] != VERSION) {
      return Optional.empty();
    }
    byte[] nonce = Arrays.copyOfRange(sealed, 1, 1 + NONCE);
    return keys.stream().flatMap(key -> open(sealed, nonce, key, context).stream()).findFirst();
  }

  private static Optional<byte[]> open(byte[] sealed, byte[] nonce, Pair key, String context) {
    try {
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, key, nonce, context);
      return Optional.of(cipher.doFinal(sealed, 1 + NONCE, sealed.length - 1 - NONCE));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has AES-GCM", e);
    }
  }

  private static Cipher cipher(int mode, Pair key, byte[] nonce, String context)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key.sealing(), new GCMParameterSpec(8 * TAG, nonce));
    cipher.updateAAD(context.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }

  /// The first bytes of an HMAC.
  public byte[] mark(byte[] message, int length) {
    return mark(keys.getFirst(), message, length);
  }

  /// Whether one of the keys made this mark.
  public boolean marked(byte[] message, byte[] mark) {
    return keys.stream()
        .anyMatch(key -> MessageDigest.isEqual(mark(key, message, mark.length), mark));
  }

  private static byte[] mark(Pair key, byte[] message, int length) {
    return Arrays.copyOf(hmac(key.marking(), message), length);
  }

  private static byte[] hmac(SecretKeySpec key, byte[] message) {
    return Macs.of(HMAC, key).doFinal(message);
  }

  @Override
  public String toString() {
    return "(hidden)";
  }
}
