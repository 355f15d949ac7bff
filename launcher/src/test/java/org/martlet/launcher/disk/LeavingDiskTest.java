package org.martlet.launcher.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.cli.disk.HomeBays;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeCopies;
import org.martlet.control.machine.HomeRepair;
import org.martlet.control.machine.Network;
import org.martlet.launcher.serve.Setup;

/// The home was on `d1`, and has moved to `d2`.
@Tag("slow")
class LeavingDiskTest {
  @TempDir Path root;
  private Home former;
  private Home home;
  private HomeBays bays;

  @BeforeEach
  void moveTheHome() throws IOException {
    List<Path> disks = List.of(root.resolve("d1"), root.resolve("d2"), root.resolve("d3"));
    former = HomeCopies.on(disks.getFirst());
    Setup.found(former, Network.ALONE, Optional.empty(), disks);
    HomeRepair repair = new HomeRepair(former, List.of());
    repair.accept();
    repair.store();
    for (Path disk : disks) {
      HomeCopies.update(repair, disk);
    }
    home = HomeCopies.on(disks.get(1));
    HomeCopies.started(home);
    bays = new HomeBays(home);
  }

  @Test
  void aRemovedDiskLosesAFormerHomeWhoseBytesAreOverwritten() throws IOException {
    Path blocks = Files.createLink(root.resolve("blocks"), former.keyFile());

    bays.forget(bays.all().getFirst(), false);

    assertThat(former.root()).doesNotExist();
    assertThat(Files.readAllBytes(blocks)).containsOnly(0);
    assertThat(home.keyFile()).isNotEmptyFile();
    assertThat(HomeCopies.on(root.resolve("d3")).keyFile()).isNotEmptyFile();
  }

  @Test
  void theCopyOfAnotherMachineStays() throws IOException {
    Home other = new Home(root.resolve("other/home"));
    Path foreign = root.resolve("other/d1");
    Setup.found(other, Network.ALONE, Optional.empty(), List.of(foreign));
    HomeRepair repair = new HomeRepair(other, List.of());
    repair.accept();
    HomeCopies.update(repair, foreign);
    Files.move(root.resolve("d3"), root.resolve("unmounted"));
    Files.move(foreign, root.resolve("d3"));

    bays.forget(bays.all().getLast(), true);

    assertThat(HomeCopies.on(root.resolve("d3")).clusterFile())
        .hasSameTextualContentAs(other.clusterFile());
  }

  @Test
  void aDiskThatIsReplacedInAnotherPlaceLosesItsCopy() throws IOException {
    bays.take(Files.createDirectory(root.resolve("spare")), Optional.of(bays.all().getLast()));

    assertThat(HomeCopies.on(root.resolve("d3")).root()).doesNotExist();
  }
}
