package org.martlet.ringbuilder.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import tools.jackson.databind.json.JsonMapper;

/// A ring is only replaced by the builder that it is from: an old copy of the builder, or another
/// one, would undo what was done meanwhile.
class RingOriginIT {
  @TempDir Path directory;
  private BuilderShell shell;
  private Path ring;
  private Path copy;

  @BeforeEach
  void makeRing() throws IOException {
    shell =
        new BuilderShell(
            directory.resolve("object.builder"), () -> Instant.parse("2030-01-01T00:00:00Z"));
    ring = directory.resolve("object.ring.gz");
    copy = directory.resolve("copy");
    shell.createFourDevices();
    shell.done("rebalance", "1");
    Files.copy(shell.builder(), copy);
  }

  private void restoreBuilder() throws IOException {
    Files.copy(copy, shell.builder(), StandardCopyOption.REPLACE_EXISTING);
  }

  private void changeAndRebalance(String weight) {
    shell.done("set_weight", "d0", weight);
    shell.done("rebalance", "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2"})
  void aRingNamesTheDevicesThatHaveLeft(String format) throws IOException {
    shell.done("set_info", "d1", "127.0.0.2:6202/d2");
    shell.done("write_ring", "--format-version", format);
    assertThat(RingFile.read(ring).departures()).isEmpty();

    shell.done("remove", "d0");
    shell.done("rebalance", "1");
    shell.done("set_weight", "d1", "50");
    shell.done("write_ring");

    assertThat(RingFile.read(ring).departures())
        .extracting(Departure::port, Departure::devices, Departure::share)
        .containsExactly(tuple(6201, List.of("d1"), 1 / 3.0));
    byte[] before = Files.readAllBytes(ring);
    shell.done("write_ring");
    assertThat(ring).hasBinaryContent(before);
  }

  @Test
  void anOlderBuilderIsToldApartAndDoesNotOverwriteTheRing() throws IOException {
    changeAndRebalance("50");
    restoreBuilder();
    byte[] before = Files.readAllBytes(ring);

    assertThat(shell.done())
        .contains("object.ring.gz is newer than this builder: version 7, the builder is at 5")
        .contains("Next: use the newest copy of the builder from", " write_builder")
        .doesNotContain("obsolete", "write_ring");
    assertThat(new JsonMapper().readTree(shell.done("--json")).at("/ring/state").asString())
        .isEqualTo("newer");
    assertThat(shell.refused("write_ring")).contains("newer", "write_builder", "--replace-ring");
    for (int change = 0; change < 6; change++) {
      shell.done("set_weight", "d1", "9" + change);
      assertThat(shell.refused("rebalance", "2", "--force")).contains("Nothing was written");
    }
    assertThat(shell.done())
        .contains("is from another builder: this one, now at version", "write_builder");
    assertThat(Files.readAllBytes(ring)).isEqualTo(before);
  }

  @Test
  void aRingOfTheSameVersionFromAnotherCopyIsNotOverwritten() throws IOException {
    changeAndRebalance("50");
    Files.copy(ring, directory.resolve("theirs"));
    Files.delete(ring);
    restoreBuilder();
    changeAndRebalance("60");
    Files.copy(directory.resolve("theirs"), ring, StandardCopyOption.REPLACE_EXISTING);

    assertThat(shell.done()).contains("both are at version 7, but they differ");
    assertThat(shell.refused("write_ring")).contains("both are at version 7");
    shell.done("set_weight", "d2", "70");
    assertThat(shell.refused("rebalance")).contains("from another builder");
  }

  @Test
  void aNewBuilderDoesNotOverwriteTheRingOfALostOne() throws IOException {
    Files.delete(shell.builder());
    shell.createFourDevices();
    assertThat(shell.refused("rebalance", "2")).contains("newer than this builder");
    shell.done("add", "r1z5-127.0.0.1:6205/d5", "1");
    shell.done("add", "r1z6-127.0.0.1:6206/d6", "1");
    assertThat(shell.refused("rebalance", "2")).contains("from another builder");
  }

  /// Servers take only rings of a later version.
  @Test
  void aRingIsReplacedOnRequestByOneOfALaterVersion() throws IOException {
    changeAndRebalance("50");
    restoreBuilder();
    shell.done("write_ring", "--replace-ring");
    Ring written = RingFile.read(ring);
    assertThat(written.version()).isEqualTo(8);
    assertThat(written.devices().getFirst().weight()).isEqualTo(100);
    assertThat(shell.done()).contains("up-to-date");

    restoreBuilder();
    shell.done("set_weight", "d0", "70");
    shell.done("rebalance", "--replace-ring");
    assertThat(RingFile.read(ring).version()).isEqualTo(9);
    changeAndRebalance("80");
  }

  @Test
  void aBuilderMadeOfTheRingGoesOnFromIt() throws IOException {
    changeAndRebalance("50");
    Files.delete(shell.builder());
    shell.done("write_builder", "0");
    assertThat(shell.done()).contains("up-to-date");
    changeAndRebalance("60");
  }

  /// Builders of the first release do not say which ring they wrote.
  @Test
  void aBuilderWithoutAMemoryOfItsRingIsHeldAgainstItsVersion() throws IOException {
    try (var file = getClass().getResourceAsStream("first-release.builder")) {
      Files.write(shell.builder(), file.readAllBytes());
    }
    assertThat(shell.done()).contains("build version 5");
    Files.delete(ring);
    shell.done("write_ring");
    changeAndRebalance("50");
    try (var file = getClass().getResourceAsStream("first-release.builder")) {
      Files.write(shell.builder(), file.readAllBytes());
    }
    for (int change = 0; change < 4; change++) {
      shell.done("set_weight", "d1", "9" + change);
    }
    assertThat(shell.refused("rebalance")).contains("from another builder");
  }

  @Test
  void whatIsToBeDoneAfterAChangeIsSaid() {
    shell.done("set_info", "d3", "127.0.0.9:6204");
    assertThat(shell.done()).contains("is obsolete", "write_ring").doesNotContain(" rebalance");
    shell.done("write_ring");
    assertThat(shell.done()).contains("up-to-date").doesNotContain("Next:");
    shell.done("remove", "d3");
    assertThat(shell.done()).contains("is obsolete", "devices have changed", " rebalance");
    shell.done("write_ring");
    assertThat(shell.done()).as("written, and not yet balanced").contains(" rebalance");
  }

  @Test
  void anEmptyOrCutFileSaysWhatToDo() throws IOException {
    byte[] whole = Files.readAllBytes(shell.builder());
    for (int length : new int[] {0, 1, 9, whole.length / 2, whole.length - 1}) {
      Files.write(shell.builder(), Arrays.copyOf(whole, length));
      assertThat(shell.refused())
          .contains(length == 0 ? "is empty" : "is cut short", "backups", "write_builder");
      assertThat(shell.refused("set_weight", "d0", "1")).contains("backups");
    }
    Files.write(shell.builder(), whole);
    byte[] file = Files.readAllBytes(ring);
    for (int length : new int[] {0, 5, file.length / 2, file.length - 1}) {
      Files.write(ring, Arrays.copyOf(file, length));
      assertThat(shell.done())
          .contains("is invalid", length == 0 ? "is empty" : "cut short")
          .contains("write_ring");
    }
  }
}
