package org.martlet.proxyserver.auth.keys;

import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.martlet.storageservice.seal.SealingKeys;

/// Makes the ids of access keys, and recognizes invented ones, so that they need no lookup in the
/// cluster.
///
/// - Shape: `MART`, then 16 characters of Base32 (A to Z, 2 to 7): 7 random bytes, and a mark of 3
///   bytes over them.
final class AccessKeyIds {
  private static final String PREFIX = "MART";
  private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int LENGTH = 20;
  private static final int RANDOM = 7;
  private static final int MARK = 3;
  private static final int BITS = 5;

  private final SealingKeys keys;

  AccessKeyIds(SealingKeys keys) {
    this.keys = keys;
  }

  String next(RandomGenerator random) {
    byte[] bytes = new byte[RANDOM];
    random.nextBytes(bytes);
    byte[] all = Arrays.copyOf(bytes, RANDOM + MARK);
    System.arraycopy(keys.mark(bytes, MARK), 0, all, RANDOM, MARK);
    return PREFIX + encoded(all);
  }

  static boolean hasShape(String id) {
    return id.length() == LENGTH && id.startsWith(PREFIX);
  }

  /// Whether this cluster made an id. A random id passes once in sixteen million times.
  boolean isGenuine(String id) {
    return decoded(id)
        .filter(
            all ->
                keys.marked(
                    Arrays.copyOf(all, RANDOM), Arrays.copyOfRange(all, RANDOM, RANDOM + MARK)))
        .isPresent();
  }

  private static String encoded(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    int buffer = 0;
    int bits = 0;
    for (byte b : bytes) {
      buffer = buffer << Byte.SIZE | (b & 0xff);
      bits += Byte.SIZE;
      while (bits >= BITS) {
        bits -= BITS;
        text.append(ALPHABET.charAt(buffer >> bits & 31));
      }
    }
    return text.toString();
  }

  private static Optional<byte[]> decoded(String id) {
    if (!hasShape(id)) {
      return Optional.empty();
    }
    byte[] bytes = new byte[RANDOM + MARK];
    int buffer = 0;
    int bits = 0;
    int next = 0;
    for (int i = PREFIX.length(); i < LENGTH; i++) {
      int value = ALPHABET.indexOf(id.charAt(i));
      if (value < 0) {
        return Optional.empty();
      }
      buffer = buffer << BITS | value;
      bits += BITS;
      if (bits >= Byte.SIZE) {
        bits -= Byte.SIZE;
        bytes[next++] = (byte) (buffer >> bits);
      }
    }
    return Optional.of(bytes);
  }
}
