package org.martlet.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.e2e.MartletProcess;
import org.martlet.e2e.machine.Machine;

/// Guards the stored formats together, also in a checkout that cannot build an earlier release.
class GoldenMachineIT {
  @ParameterizedTest
  @ValueSource(strings = {"67902676", "c6388556", "3bece12b8"})
  void servesTheHomeAndDisksOfAnEarlierRelease(String commit, @TempDir Path root)
      throws IOException {
    GoldenMachine.unpack(commit, root);
    try (Machine machine = GoldenMachine.in(root, MartletProcess.home())) {
      machine.serve();
      assertThat(StoredData.check(machine, new Logins()))
          .isEqualTo(Files.readAllLines(root.resolve(GoldenMachine.SEEN)));
      assertThat(machine.must("finalize").lines())
          .hasSize(3)
          .allMatch(line -> line.endsWith(": format 5"));
      machine.stop();
    }
    for (String disk : List.of("d1", "d2", "d3")) {
      assertThat(root.resolve(disk).resolve("quarantine")).isEmptyDirectory();
    }
  }
}
