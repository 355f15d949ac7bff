package org.martlet.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A configuration file that may be missing gives its defaults only if it is known to be missing.
/// A link to itself stands for a failing disk here: both make the system's `stat` fail.
class UnreadableFilesTest {
  @TempDir Path directory;

  private Path file() {
    return directory.resolve("replicator.toml");
  }

  private Object read() throws ConfigException {
    return ConfigFiles.readOptional(
            ConfigRole.REPLICATOR, file(), SharedKeys.NONE, any -> "defaults")
        .config();
  }

  @Test
  void missingFilesGiveTheDefaults() throws ConfigException {
    assertThat(read()).isEqualTo("defaults");
  }

  @Test
  void aMachinesOwnFileThatCannotBeReadIsRefused() throws IOException {
    Files.createSymbolicLink(file(), file());

    assertThatThrownBy(this::read).hasMessageContainingAll(file().toString(), "cannot be read");
  }

  @Test
  void aCopyOfTheClustersSettingsThatCannotBeReadIsRefused() throws IOException {
    Path copy = directory.resolve(ClusterValues.FILE);
    Files.createSymbolicLink(copy, copy);

    assertThatThrownBy(this::read).hasMessageContaining(copy.toString());
  }
}
