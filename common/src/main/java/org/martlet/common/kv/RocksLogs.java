package org.martlet.common.kv;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The write-ahead logs in a database's directory. RocksDB has no call that gives up the files that
/// it keeps for recycling, and fails if one is missing.
final class RocksLogs {
  private RocksLogs() {}

  /// Call it only after a flush, and before the next write.
  static void emptyAllButNewest(Path directory) throws KeyValueFault {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> old =
          files
              .filter(file -> number(file) >= 0)
              .sorted(Comparator.comparingLong(RocksLogs::number).reversed())
              .skip(1)
              .toList();
      for (Path file : old) {
        empty(file);
      }
    } catch (IOException e) {
      throw new KeyValueFault(KeyValueFault.Kind.IO, "emptying the old logs of " + directory, e);
    }
  }

  private static void empty(Path log) throws IOException {
    try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
      file.truncate(0).force(true);
    } catch (NoSuchFileException deleted) {
      // RocksDB deletes the logs that it does not keep, on threads of its own.
    }
  }

  /// -1 for a file that is no log.
  private static long number(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.matches("[0-9]{1,18}\\.log") ? Long.parseLong(name.replace(".log", "")) : -1;
  }
}
