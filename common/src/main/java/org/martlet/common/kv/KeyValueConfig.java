package org.martlet.common.kv;

import org.martlet.common.model.ByteSize;

/// The memory that the databases of a process share, and the limits of each database.
///
/// @param cache for blocks, indexes and filters of table files; includes the write buffers
/// @param writeBuffers for writes that are not in tables yet, of up to sixteen databases; the next
///     sixteen get as much again. Beyond it, the writing database flushes. Must be less than the
///     cache
/// @param jobsPerDatabase flushes and compactions at the same time, for each database: at least one
///     of each
/// @param maxOpenFiles how many table files one database keeps open
public record KeyValueConfig(
    ByteSize cache, ByteSize writeBuffers, int jobsPerDatabase, int maxOpenFiles) {
  public static final KeyValueConfig DEFAULT =
      new KeyValueConfig(ByteSize.ofMiB(256), ByteSize.ofMiB(96), 2, 256);

  private static final long MIB = 1 << 20;

  /// Divides a cache, and a quarter of the files that the process may open, among databases.
  ///
  /// @param cache 16 MiB or more; see [#leastCache]
  public static KeyValueConfig of(ByteSize cache, int databases, long openFiles) {
    int count = Math.max(1, databases);
    long buffers = cache.bytes() * 3 / 8 / Math.ceilDiv(count, SharedMemory.SHARERS);
    return new KeyValueConfig(
        cache,
        new ByteSize(Math.clamp(buffers, MIB, 256 * MIB)),
        DEFAULT.jobsPerDatabase,
        Math.clamp(openFiles / 4 / count, DEFAULT.maxOpenFiles, 8192));
  }

  /// With less, nearly every write would make its database flush.
  public static ByteSize leastCache(int databases) {
    return ByteSize.ofMiB(Math.max(16, 3L * databases));
  }

  public KeyValueConfig {
    if (writeBuffers.bytes() < 1 << 20) {
      throw new IllegalArgumentException("write buffers of less than 1 MiB: " + writeBuffers);
    }
    if (writeBuffers.compareTo(cache) >= 0) {
      throw new IllegalArgumentException(
          "the write buffers ("
              + writeBuffers
              + ") must be smaller than the cache ("
              + cache
              + ")");
    }
    if (jobsPerDatabase < 2 || jobsPerDatabase > 64) {
      throw new IllegalArgumentException("2 to 64 jobs per database, not " + jobsPerDatabase);
    }
    if (maxOpenFiles < 32) {
      throw new IllegalArgumentException("at least 32 open files, not " + maxOpenFiles);
    }
  }
}
