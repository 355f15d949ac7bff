package org.martlet.storageservice.copy;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.storageservice.checksum.Checksum;
import org.martlet.storageservice.checksum.ChecksumAlgorithm;
import org.martlet.storageservice.checksum.Hasher;
import org.martlet.storageservice.container.Failure;

/// Counts a body from a source, and computes its checksums.
final class CheckedBody {
  private final long size;
  private final Map<ChecksumAlgorithm, Hasher> hashers = new EnumMap<>(ChecksumAlgorithm.class);
  private final Map<ChecksumAlgorithm, Checksum> results = new EnumMap<>(ChecksumAlgorithm.class);
  private long seen;

  CheckedBody(long size, Set<ChecksumAlgorithm> algorithms) {
    this.size = size;
    algorithms.forEach(algorithm -> hashers.put(algorithm, Hasher.of(algorithm)));
  }

  Body watching(Body body) {
    return Bodies.watching(body, this::take);
  }

  private synchronized void take(Chunk chunk) {
    seen += chunk.size();
    hashers.values().forEach(hasher -> hasher.update(chunk.bytes().duplicate()));
  }

  long size() {
    return size;
  }

  /// Call it after the last byte.
  synchronized void mustBeWhole() {
    if (seen != size) {
      throw wrong("size");
    }
  }

  /// Call it after the last byte.
  synchronized Checksum checksum(ChecksumAlgorithm algorithm) {
    return results.computeIfAbsent(
        algorithm,
        any -> Checksum.of(algorithm, requireNonNull(hashers.remove(algorithm)).value()));
  }

  static Failure wrong(String what) {
    return new Failure(
        Failure.Kind.WRONG_DIGEST,
        "The bytes from the source do not have the "
            + what
            + " that it names. If they are right, upload the object with a client.");
  }
}
