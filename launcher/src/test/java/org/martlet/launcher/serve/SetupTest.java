package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;

class SetupTest {
  @Test
  void aDiskThatIsMissingIsCalledSoAndTheNextStartWorksWithoutIt(@TempDir Path root)
      throws IOException {
    Home home = new Home(root.resolve("home"));
    Path first = root.resolve("d1");
    // Not even root can make a directory there.
    Path missing = Files.createFile(root.resolve("file")).resolve("d2");
    assertThatThrownBy(
            () -> Setup.found(home, Network.ALONE, Optional.empty(), List.of(first, missing)))
        .hasMessageContainingAll("there is no directory " + missing, "mount the disk");

    Setup.found(home, Network.ALONE, Optional.empty(), List.of(first));
    assertThat(home.machine().paths()).containsExactly(first);
  }
}
