package org.martlet.control.change;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasesTest {
  @Test
  void regionsWaitForOlderMachinesButNotForSilentOnes(@TempDir Path directory) throws Exception {
    SimulatedMachines machines =
        new SimulatedMachines(directory, SimulatedMachines.replicated(3, 1));
    machines.down.add("m3");
    Releases.requireRegions(machines.client, machines.stored());

    machines.older.add("m2");
    assertThatThrownBy(() -> Releases.requireRegions(machines.client, machines.stored()))
        .hasMessageEndingWith("upgrade them first: m2:6200");
  }
}
