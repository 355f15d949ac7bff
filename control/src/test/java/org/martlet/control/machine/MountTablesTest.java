package org.martlet.control.machine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.control.operator.UserMistake;

class MountTablesTest {
  private Path root;
  private MountTables tables;

  @BeforeEach
  void writeTables(@TempDir Path temporary) throws IOException {
    root = temporary.toRealPath();
    Files.createSymbolicLink(root.resolve("link"), Files.createDirectory(root.resolve("away")));
    String wanted =
        """
        UUID=1 / ext4 defaults 0 1
        UUID=2 none swap sw 0 0
        UUID=3\t@/away/ xfs nofail 0 2
          UUID=4 @/my\\040disk ext4 nofail 0 2
        #UUID=5 @/former ext4 nofail 0 2
        UUID=6 @/here ext4 nofail 0 2
        UUID=7 @/größe ext4 nofail 0 2

        broken
        """;
    String present = "/dev/b @/here ext4 rw 0 0\n/dev/c @/away/inner ext4 rw 0 0\n";
    tables = new MountTables(table("fstab", wanted), table("mounts", present));
  }

  private Path table(String name, String text) throws IOException {
    return Files.writeString(root.resolve(name), text.replace("@", root.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"away", "away/not/yet", "link", "link/data", "my disk"})
  void aDirectoryOfADiskThatIsNotMountedIsRefused(String name) {
    assertThatThrownBy(() -> tables.checkMounted(List.of(root.resolve("here"), root.resolve(name))))
        .isInstanceOf(UserMistake.class)
        .hasMessageContainingAll("nothing is mounted there", root.resolve(name).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"here", "here/data", "away/inner", "away2", "former", "plain"})
  void everyOtherDirectoryIsAccepted(String name) {
    assertThatCode(() -> tables.checkMounted(List.of(root.resolve(name))))
        .doesNotThrowAnyException();
  }

  @Test
  void aSystemWithoutTheTablesIsNotChecked() throws IOException {
    Files.delete(tables.present());
    assertThatCode(() -> tables.checkMounted(List.of(root.resolve("away"))))
        .doesNotThrowAnyException();
  }
}
