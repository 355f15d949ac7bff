package org.martlet.launcher.membership;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountedDisksTest {
  @Test
  void directoriesOfTheFileSystemAreNotTakenForDisks(@TempDir Path parent) throws IOException {
    Files.createDirectory(parent.resolve("lost+found"));
    Files.createDirectory(parent.resolve(".snapshot"));
    assertThatThrownBy(() -> MountedDisks.under(parent)).hasMessageContaining("there are no disks");

    Path disk = Files.createDirectory(parent.resolve("sdb"));
    assertThatThrownBy(() -> MountedDisks.under(parent))
        .hasMessageContaining("no disk is mounted at " + disk);
  }
}
