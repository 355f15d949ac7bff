package org.martlet.launcher.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.runtime.Chores;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;

class HomeKeeperIT {
  @ParameterizedTest
  @ValueSource(strings = {"system", "d1/martlet-home"})
  void aRingThatCannotBeReadLeavesTheCopiesAsTheyAre(String place, @TempDir Path root)
      throws Exception {
    Home home = new Home(root.resolve(place));
    Path second = root.resolve("d2");
    Setup.found(home, Network.ALONE, Optional.empty(), List.of(root.resolve("d1"), second));
    HomeKeeper.start(home, new Chores(), disk -> false).close();
    byte[] ring = Files.readAllBytes(home.ring(RingKind.OBJECT));

    Files.writeString(home.ring(RingKind.OBJECT), "rot");
    HomeKeeper.start(home, new Chores(), disk -> false).close();

    assertThat(HomeCopies.on(second).ring(RingKind.OBJECT)).hasBinaryContent(ring);
    assertThat(HomeCopies.on(second).clusterFile()).hasSameTextualContentAs(home.clusterFile());
  }
}
