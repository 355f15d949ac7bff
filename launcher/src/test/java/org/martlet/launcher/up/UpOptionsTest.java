package org.martlet.launcher.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.erasure.Scheme;

class UpOptionsTest {
  private static final DataDirectory.Identity FOUR =
      new DataDirectory.Identity(UUID.randomUUID(), 4, 3, Optional.empty(), true);

  private static String ignored(int devices, String... chosen) {
    return new UpOptions(
            Path.of("data"),
            "127.0.0.1",
            0,
            devices,
            3,
            Optional.empty(),
            false,
            List.of(chosen),
            false,
            false)
        .ignoredBy(FOUR);
  }

  @Test
  void saysThatAClusterStaysAsItWasMade() {
    assertThat(ignored(6, "--devices"))
        .startsWith("--devices only applies to a new cluster: the one in data has 4 devices");
    assertThat(ignored(4, "--devices")).isEmpty();
    assertThat(ignored(6)).as("a default is no wish").isEmpty();
  }

  @Test
  void aDirectoryRemembersItsSchemeAndRefusesAnother(@TempDir Path data) throws IOException {
    try (DataDirectory first = open(data, Optional.of(new Scheme(2, 2)))) {
      first.seal();
    }

    assertThatThrownBy(() -> open(data, Optional.of(new Scheme(3, 1))))
        .hasMessageContaining("has 2+2");
    try (DataDirectory again = open(data, Optional.empty())) {
      assertThat(again.identity().erasure()).contains(new Scheme(2, 2));
    }
  }

  private static DataDirectory open(Path data, Optional<Scheme> erasure) {
    return DataDirectory.open(
        new UpOptions(data, "127.0.0.1", 0, 4, 3, erasure, false, List.of(), false, false));
  }
}
