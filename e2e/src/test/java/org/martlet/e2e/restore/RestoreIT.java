package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.Machine;

/// Homes are lost, addresses change, and disks change their places. The backup is always from the
/// time when the cluster had one machine.
@Tag("operations")
class RestoreIT {
  @TempDir Path root;

  @Test
  void theDisksAndAnOldBackupOrHomeBringTheClusterBack() throws IOException {
    try (ThreeMachines cluster = new ThreeMachines(root, "127.0.62")) {
      Machine a = cluster.a;
      Path backup = root.resolve("backup");
      cluster.init();
      a.must("cluster backup " + backup);
      Path oldHome = ThreeMachines.copy(a.home(), "old");
      cluster.grow();

      loseHomes(cluster);
      swap(cluster.b.disk("d1"), cluster.b.disk("d2"));
      cluster.all.forEach(host -> host.begin("cluster restore --serve " + backup + host.disks()));
      cluster.all.forEach(Machine::awaitReady);
      cluster.assertLedger(cluster.c);
      cluster.write(cluster.b, "after-restore", 700_000);

      loseHomes(cluster);
      Files.move(oldHome, a.home());
      Machine.start(List.of(a));
      assertThat(a.log()).contains("is older than its disks");
      String join = a.invitation();
      List.of(cluster.b, cluster.c).forEach(host -> host.begin(join + " --serve" + host.options()));
      cluster.all.forEach(Machine::awaitReady);
      cluster.assertLedger(a);
      cluster.awaitHealth(a);
      cluster.all.forEach(host -> assertThat(host.log()).doesNotContain("old image"));
    }
  }

  @Test
  void oneMachineAndThenAllGetNewAddressesAndTwoExchangeADisk() throws IOException {
    try (ThreeMachines cluster = new ThreeMachines(root, "127.0.63")) {
      Machine a = cluster.a;
      Machine b = cluster.b;
      Machine c = cluster.c;
      cluster.init();
      cluster.grow();

      c.stop();
      c.moveTo("127.0.63.13");
      c.must("cluster readdress --address " + c.address());
      Machine.start(List.of(c));
      a.stop();
      cluster.assertLedger(c);

      b.stop();
      c.stop();
      String pairs =
          cluster.all.stream()
              .map(host -> host.address() + "=" + host.address().replace(".63.", ".64."))
              .collect(Collectors.joining(" "));
      for (Machine host : cluster.all) {
        host.moveTo(host.address().replace(".63.", ".64."));
        host.must("cluster readdress " + pairs);
        host.begin("serve");
      }
      cluster.all.forEach(Machine::awaitReady);
      cluster.assertLedger(a);
      cluster.write(b, "after-the-move", 700_000);

      b.must("disk close d2 --force");
      c.must("disk close d2 --force");
      swap(b.disk("d2"), c.disk("d2"));
      assertThat(b.must("disk add " + b.disk("d2"))).contains("keeps its data");
      assertThat(c.must("disk add " + c.disk("d2"))).contains("keeps its data");
      cluster.assertLedger(a);
      a.must("cluster apply --yes");
      cluster.awaitHealth(a);
      cluster.assertLedger(b);
    }
  }

  private static void loseHomes(ThreeMachines cluster) throws IOException {
    cluster.close();
    for (Machine host : cluster.all) {
      ThreeMachines.takeAway(host.home());
    }
  }

  private static void swap(Path one, Path other) throws IOException {
    Path away = ThreeMachines.takeAway(one);
    Files.move(other, one);
    Files.move(away, other);
  }
}
