package org.martlet.storageservice.copy;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.storageservice.container.Failure;

/// Compares a body from a source with its size, and with a checksum if it has a known one.
final class CheckedBody {
  @SuppressWarnings("deprecation") // the source's clients chose SHA-1
  private static final Map<String, HashFunction> FUNCTIONS =
      Map.of(
          "CRC32",
          Hashing.crc32(),
          "CRC32C",
          Hashing.crc32c(),
          "SHA1",
          Hashing.sha1(),
          "SHA256",
          Hashing.sha256());

  private final long size;
  private final Map<String, Hasher> expected = new HashMap<>();
  private long seen;

  CheckedBody(long size, Map<String, String> checksums) {
    this.size = size;
    checksums.forEach(
        (name, value) -> {
          HashFunction function = FUNCTIONS.get(name);
          if (function != null && !value.contains("-")) {
            expected.put(value, function.newHasher());
          }
        });
  }

  Body watching(Body body) {
    return Bodies.watching(body, this::take);
  }

  private synchronized void take(Chunk chunk) {
    seen += chunk.size();
    expected.values().forEach(hasher -> hasher.putBytes(chunk.bytes().duplicate()));
  }

  /// Call it once, after the last byte.
  synchronized void mustMatch() {
    if (seen != size) {
      throw wrong("size");
    }
    expected.forEach(
        (value, hasher) -> {
          var sum = hasher.hash();
          byte[] bytes = sum.bits() == Integer.SIZE ? Ints.toByteArray(sum.asInt()) : sum.asBytes();
          if (!Base64.getEncoder().encodeToString(bytes).equals(value)) {
            throw wrong("checksum");
          }
        });
  }

  static Failure wrong(String what) {
    return new Failure(
        Failure.Kind.WRONG_DIGEST,
        "The bytes from the source do not have the " + what + " that it names.");
  }
}
