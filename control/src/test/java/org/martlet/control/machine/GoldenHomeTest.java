package org.martlet.control.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.control.cluster.ServerFiles;

/// The golden home never changes: a new format adds another.
class GoldenHomeTest {
  private static final Home GOLDEN = new Home(Path.of("src/test/resources/golden/home-1"));

  @Test
  void opensTheFirstFormatAndWritesItAlike() throws IOException {
    Machine machine = GOLDEN.machine();
    assertThat(machine.network().url()).isEqualTo("http://127.0.1.1:8080");
    assertThat(machine.disks()).extracting(MachineDisk::name).containsExactly("data");
    assertThat(ServerFiles.cluster(GOLDEN.clusterFile()).id()).isEqualTo(machine.cluster());
    assertThat(GOLDEN.isAlone()).isTrue();
    assertThat(MachineFile.text(machine)).isEqualTo(Files.readString(GOLDEN.machineFile()));
  }

  @Test
  void refusesALaterFormat() throws IOException {
    String later =
        Files.readString(GOLDEN.machineFile()).replace("\"format\" : 1", "\"format\" : 2");
    assertThatThrownBy(() -> MachineFile.parse(later)).hasMessageStartingWith("has format 2");
  }

  @Test
  void aDamagedFileIsReadOrRefusedInWords() throws IOException {
    String good = Files.readString(GOLDEN.machineFile());
    Random random = new Random(26);
    String[] pieces = {"", "null", "[]", "{}", "\"", "-1", "1e99", "\\u0000", ","};
    for (int round = 0; round < 2000; round++) {
      int from = random.nextInt(good.length());
      int to = Math.min(good.length(), from + random.nextInt(40));
      try {
        MachineFile.parse(
            good.substring(0, from) + pieces[random.nextInt(pieces.length)] + good.substring(to));
      } catch (IllegalArgumentException e) {
        assertThat(e.getMessage()).containsPattern("^(is damaged|has format)");
      }
    }
  }
}
