package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Both devices share a file system, and each object has one replica.
@Tag("operations")
class UsableSpaceIT extends NodeCase {
  UsableSpaceIT() {
    super("");
  }

  @Override
  void adapt() throws IOException {
    Path file = root.resolve("object-server.toml");
    Files.writeString(
        file, Files.readString(file).replace("reserve_percent = 0", "reserve_percent = 2"));
  }

  @Test
  void theReserveThatTheServerKeepsIsNotUsable() {
    JsonNode capacity = status().required("capacity");
    long size = capacity.required("raw_bytes").asLong();
    long free = capacity.required("free_bytes").asLong();
    // Other programs write between the measurements of the two devices.
    assertThat(capacity.at("/policies/0/usable_bytes").asLong())
        .isCloseTo(free - size / 50, within(size / 200));
  }
}
