package org.martlet.control.bench;

import java.io.IOException;

/// The bytes that a benchmark may write to a disk.
public final class SpareSpace {
  private static final long MOST_BYTES = 2L << 30;
  private static final long LEAST_BYTES = 8 << 20;

  private SpareSpace() {}

  /// A tenth of what is free beyond a twentieth of the disk: clients must not find it full.
  public static long of(long usable, long total) throws IOException {
    long spare = Math.min(MOST_BYTES, (usable - total / 20) / 10);
    if (spare < LEAST_BYTES) {
      throw new IOException("it has too little free space to be measured");
    }
    return spare;
  }
}
