package org.martlet.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.e2e.machine.Cluster;
import org.martlet.e2e.machine.Ledger;
import org.martlet.e2e.machine.Machine;

/// Tests of three machines with two disks each, which encrypt all objects.
abstract class RestoreCase {
  final Cluster<Machine> cluster = new Cluster<>();
  @TempDir Path root;
  Machine a;
  Machine b;
  Machine c;

  /// @param network the first three numbers of the addresses, which no other test has
  void init(String network) {
    a = cluster.add(machine(root.resolve("a"), network + ".1"));
    b = cluster.add(machine(root.resolve("b"), network + ".2"));
    c = cluster.add(machine(root.resolve("c"), network + ".3"));
    cluster.init();
  }

  static Machine machine(Path root, String address) {
    return new Machine(root, address, 2)
        .set("MARTLET_PROXY_SERVER__ENCRYPTION__OBJECTS", "all")
        .set("MARTLET_REPLICATOR__REPLICATION__INTERVAL", "10 s");
  }

  /// Two machines join, and new buckets get 4+2.
  void grow() throws IOException {
    cluster.grow("--erasure=4+2", "--default");
    a.client().createContainer(Ledger.BUCKET);
    cluster.ledger().write(a.client(), "coded", 2_000_000);
    cluster.ledger().write(a.client(), "small", 100);
    cluster.awaitVotes();
  }

  void assertLedger(Machine through) throws IOException {
    cluster.ledger().check(through.client());
    assertThat(through.client().list(Ledger.BUCKET))
        .isEqualTo(List.copyOf(cluster.ledger().bodies().keySet()));
  }

  @AfterEach
  void killAll() {
    cluster.close();
  }
}
