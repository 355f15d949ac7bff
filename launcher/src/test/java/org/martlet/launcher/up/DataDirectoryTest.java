package org.martlet.launcher.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Golden;
import org.martlet.control.operator.UserMistake;

class DataDirectoryTest {
  @TempDir Path data;

  private DataDirectory open(String identity) throws IOException {
    Files.writeString(data.resolve("martlet.json"), identity);
    return DataDirectory.open(
        new UpOptions(
            data, "127.0.0.1", 0, 1, 1, Optional.empty(), false, List.of(), false, false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"up-identity", "up-identity-erasure"})
  void writesTheBytesOfTheLastRelease(String name) throws IOException {
    try (DataDirectory directory = open(Golden.text(name))) {
      Files.delete(data.resolve("martlet.json"));
      directory.seal();
    }
    assertThat(Files.readString(data.resolve("martlet.json"))).isEqualTo(Golden.text(name));
  }

  @Test
  void aDirectoryOfTheFirstReleasesOpensUnguarded() throws IOException {
    try (DataDirectory directory =
        open(Golden.text("up-identity").replaceFirst(",\\s*\"guarded\" : true", ""))) {
      assertThat(directory.identity().guarded()).isFalse();
      assertThat(directory.deviceNames()).containsExactly("d1", "d2", "d3", "d4");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'(?s).+', '', is damaged: it is empty",
    "'(?s).+', '{\"format_version\": 2}', has format version 2",
    "'}', '', is damaged",
    "devices, disks, devices",
    "'2\\+2', many, is damaged",
    "'-', x, is damaged"
  })
  void aFileThatCannotBeUsedIsRefused(String pattern, String replacement, String message) {
    assertThatThrownBy(
            () -> open(Golden.text("up-identity-erasure").replaceAll(pattern, replacement)))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining(message);
  }
}
