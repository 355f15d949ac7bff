package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.martlet.e2e.MartletProcess;

/// What happens to the directories of machines.
final class Mishaps {
  private Mishaps() {}

  static Path copy(Path directory, String suffix) {
    Path copy = Path.of(directory + "." + suffix);
    assertThat(MartletProcess.run(List.of("cp", "-a", "" + directory, "" + copy), null).exitCode())
        .isZero();
    return copy;
  }

  /// @return where it is now
  static Path takeAway(Path directory) throws IOException {
    return Files.move(
        directory, Files.createTempDirectory(directory.getParent(), "away").resolve("it"));
  }

  static void putBack(Path earlier, Path directory) throws IOException {
    takeAway(directory);
    Files.move(earlier, directory);
  }
}
