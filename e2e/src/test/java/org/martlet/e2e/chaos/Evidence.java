package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps the logs and the history of rounds that found something, and drops those of the others, so
/// that a long run does not fill the disk.
final class Evidence {
  private static final int ROUNDS_KEPT = 20;

  private final Path work;
  private int kept;

  /// @param work has the files `*.log`, to which their writers append
  Evidence(Path work) {
    this.work = work;
  }

  /// Copies the logs of this round and the one before.
  ///
  /// @return where they are; empty if enough rounds are kept
  Optional<Path> keep(int round, List<String> found) throws IOException {
    if (++kept > ROUNDS_KEPT) {
      return Optional.empty();
    }
    Path directory = Files.createDirectories(work.resolve("round" + round));
    Files.write(directory.resolve("found.txt"), found);
    for (Path log : files("*.{log,before}")) {
      Files.copy(log, directory.resolve(log.getFileName()));
    }
    return Optional.of(directory);
  }

  /// Before a round: what the logs have goes to `*.before`.
  void rotate() throws IOException {
    for (Path log : files("*.log")) {
      Files.copy(log, Path.of(log + ".before"), StandardCopyOption.REPLACE_EXISTING);
      Files.write(log, new byte[0]);
    }
  }

  private List<Path> files(String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(work, glob)) {
      found.forEach(files::add);
    }
    return files;
  }
}
