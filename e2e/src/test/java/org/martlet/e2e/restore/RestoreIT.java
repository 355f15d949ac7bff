package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.machine.Machine;

/// Homes are lost, addresses change, and disks change their places. The backup is always from the
/// time when the cluster had one machine.
@Tag("operations")
class RestoreIT extends RestoreCase {

  @Test
  void theDisksAndAnOldBackupOrHomeBringTheClusterBack() throws IOException {
    init("127.0.62");
    Path backup = root.resolve("backup");
    a.must("cluster backup " + backup);
    Path oldHome = Mishaps.copy(a.home(), "old");
    grow();

    loseHomes();
    swap(b.disk("d1"), b.disk("d2"));
    cluster
        .machines()
        .forEach(host -> host.begin("cluster restore --serve " + backup + host.diskOptions()));
    cluster.machines().forEach(Machine::awaitReady);
    assertLedger(c);
    cluster.ledger().write(b.client(), "after-restore", 700_000);

    loseHomes();
    Files.move(oldHome, a.home());
    Machine.start(List.of(a));
    assertThat(a.log()).contains("is older than its disks");
    List.of(b, c).forEach(host -> host.begin(a.invitation() + " --serve" + host.options()));
    cluster.machines().forEach(Machine::awaitReady);
    assertLedger(a);
    cluster.awaitVotes();
    cluster.machines().forEach(host -> assertThat(host.log()).doesNotContain("old image"));
  }

  @Test
  void oneMachineAndThenAllGetNewAddressesAndTwoExchangeADisk() throws IOException {
    init("127.0.63");
    grow();

    c.stop();
    c.moveTo("127.0.63.13");
    c.must("cluster readdress --address " + c.address());
    Machine.start(List.of(c));
    a.stop();
    assertLedger(c);

    b.stop();
    c.stop();
    String pairs =
        cluster.machines().stream()
            .map(host -> host.address() + "=" + host.address().replace(".63.", ".64."))
            .collect(Collectors.joining(" "));
    for (Machine host : cluster.machines()) {
      host.moveTo(host.address().replace(".63.", ".64."));
      host.must("cluster readdress " + pairs);
      host.begin("serve");
    }
    cluster.machines().forEach(Machine::awaitReady);
    assertLedger(a);
    cluster.ledger().write(b.client(), "after-the-move", 700_000);

    b.must("disk close d2 --force");
    c.must("disk close d2 --force");
    swap(b.disk("d2"), c.disk("d2"));
    assertThat(b.must("disk add " + b.disk("d2"))).contains("keeps its data");
    assertThat(c.must("disk add " + c.disk("d2"))).contains("keeps its data");
    assertLedger(a);
    a.must("cluster apply --yes");
    cluster.awaitVotes();
    assertLedger(b);
  }

  private void loseHomes() throws IOException {
    cluster.close();
    for (Machine host : cluster.machines()) {
      Mishaps.takeAway(host.home());
    }
  }

  private static void swap(Path one, Path other) throws IOException {
    Path away = Mishaps.takeAway(one);
    Files.move(other, one);
    Files.move(away, other);
  }
}
