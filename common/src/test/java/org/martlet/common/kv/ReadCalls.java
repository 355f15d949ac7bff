package org.martlet.common.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Counts the calls of `read` and `pread` that the current thread makes, on Linux. RocksDB reads on
/// the caller's thread, so each is a block that its cache lacked: a seek, on a cold hard disk.
public final class ReadCalls {
  private static final Path COUNTERS = Path.of("/proc/thread-self/io");

  private ReadCalls() {}

  /// What is counted.
  public interface Work {
    void run() throws IOException;
  }

  public static long of(Work work) throws IOException {
    soFar(); // loads classes
    long first = soFar();
    long before = soFar();
    work.run();
    return soFar() - before - (before - first);
  }

  private static long soFar() throws IOException {
    for (String line : Files.readAllLines(COUNTERS)) {
      if (line.startsWith("syscr:")) {
        return Long.parseLong(line.substring("syscr:".length()).strip());
      }
    }
    throw new IOException(COUNTERS + " counts no reads");
  }
}
