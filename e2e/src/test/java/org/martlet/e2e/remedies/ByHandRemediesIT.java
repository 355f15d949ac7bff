package org.martlet.e2e.remedies;

import static org.martlet.control.status.Problem.DATA_MOVING;
import static org.martlet.control.status.Problem.DISK_NOT_MOUNTED;
import static org.martlet.control.status.Problem.FRAGMENTS_CROWDED;
import static org.martlet.control.status.Problem.PEER_UNREACHABLE;
import static org.martlet.control.status.Problem.RECORDS_CROWDED;
import static org.martlet.control.status.Problem.RING_DIFFERS_HERE;
import static org.martlet.control.status.Problem.RING_NEWER_HERE;
import static org.martlet.control.status.Problem.RING_OLD;
import static org.martlet.control.status.Problem.RING_OLDER_HERE;
import static org.martlet.control.status.Problem.RING_UNKNOWN;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.cli.device.InitDeviceCommand;
import org.martlet.cli.ring.RingCommand;

/// Three storage nodes whose rings are made by hand, on an operator's machine without a server.
@Tag("remedies")
class ByHandRemediesIT extends RemedyCase {
  private static final String CLUSTER =
      """
      [cluster]
      hash_suffix = "of the remedies"
      secret = "the-secret-of-this-cluster"
      consistency = "strong"

      [[storage_policy]]
      index = 0
      name = "coded"
      erasure = "2+1"
      default = true
      """;
  private static final String NODE =
      """
      [server]
      host = "%s"
      %s
      [devices]
      root = "%s"
      """;

  private MountedMachine desk;
  private List<MountedMachine> nodes;
  private MountedMachine last;
  private Rings rings;

  @Override
  void setUp() throws IOException {
    desk = site.newMachine(0);
    nodes = List.of(site.newMachine(3), site.newMachine(3), site.newMachine(3));
    last = nodes.getLast();
    rings = new Rings(desk.root());
    Map<String, Integer> ports = Map.of("object", 0, "fragments", 0, "container", 1, "account", 2);
    ports.forEach((ring, port) -> rings.create(ring, MountedMachine.STORAGE_PORT + port, nodes));
    for (MountedMachine machine : List.of(desk, nodes.get(0), nodes.get(1), last)) {
      for (String ring : ports.keySet()) {
        rings.copy(ring, machine);
      }
      machine.edit("cluster.toml", text -> CLUSTER);
    }
    for (MountedMachine node : nodes) {
      configure(node, "object-server.toml", "port = " + MountedMachine.STORAGE_PORT);
      configure(
          node,
          "container-server.toml",
          "container_port = %d\naccount_port = %d"
              .formatted(MountedMachine.STORAGE_PORT + 1, MountedMachine.STORAGE_PORT + 2));
      node.disks().forEach(disk -> node.call(new InitDeviceCommand(), disk.directory().toString()));
      node.launch(Map.of());
    }
    nodes.forEach(MountedMachine::awaitStart);
    site.awaitHealth();
  }

  private static void configure(MountedMachine node, String file, String ports) throws IOException {
    node.edit(file, text -> NODE.formatted(node.address(), ports, node.root().resolve("disks")));
  }

  private void push(String ring) throws IOException {
    rings.copy(ring, desk);
    desk.call(new RingCommand(), "push");
  }

  /// A new version that moves nothing.
  private void newVersion(String ring) {
    rings.run(ring, "set_info", "--id", "0", "--change-meta", Long.toString(System.nanoTime()));
    rings.run(ring, "write_ring");
  }

  @Test
  @Cures(DISK_NOT_MOUNTED)
  void aDiskIsMounted() {
    last.close(last.disk(2));
    last.disk(2).image().unmount();

    site.await(DISK_NOT_MOUNTED).says("mount it");
    last.disk(2).image().mount();
  }

  @Test
  @Cures({RING_NEWER_HERE, RING_OLD, RING_OLDER_HERE})
  void allGetTheNewestRing() throws IOException {
    newVersion("account");
    rings.copy("account", desk);
    site.await(RING_NEWER_HERE).runCommand();
    site.awaitHealth();

    newVersion("account");
    rings.copy("account", last);
    last.reload();
    site.await(RING_OLDER_HERE).runCommand();
    site.await(RING_OLD).runCommand();
  }

  @Test
  @Cures(RING_DIFFERS_HERE)
  void aRingThatWasChangedHereIsFetchedAgain() throws IOException {
    Path ring = desk.etc().resolve("rings/account.ring.gz");
    Rings.changeUnderTheSameVersion(ring);

    Warning warning = site.await(RING_DIFFERS_HERE).says("move that file away");
    Files.move(ring, desk.root().resolve("other.ring.gz"));
    warning.runCommand();
  }

  @Test
  @Cures(RING_UNKNOWN)
  void theLastServerGetsANewPolicy() throws IOException {
    rings.create("object-1", MountedMachine.STORAGE_PORT, nodes);
    addPolicy(desk);
    for (MountedMachine node : nodes.subList(0, 2)) {
      addPolicy(node);
      node.restart();
    }

    Warning warning =
        site.await(RING_UNKNOWN).says("give it the ring and a cluster.toml", "restart");
    addPolicy(warning.machine());
    warning.machine().restart();
  }

  private void addPolicy(MountedMachine machine) throws IOException {
    rings.copy("object-1", machine);
    machine.edit("cluster.toml", text -> text + "[[storage_policy]]\nindex = 1\nname = \"new\"\n");
  }

  @Test
  @Cures(PEER_UNREACHABLE)
  void aWrongAddressForReplicationIsChanged() throws IOException {
    // Nothing listens at the operator's machine.
    replicateAt(desk.address());

    site.await(PEER_UNREACHABLE).says("set_info --change-replication-ip", "push");
    replicateAt(last.address());
  }

  private void replicateAt(String host) throws IOException {
    rings.run(
        "account", "set_info", "--yes", "--ip", last.address(), "--change-replication-ip", host);
    rings.run("account", "write_ring");
    push("account");
  }

  @Test
  @Cures({FRAGMENTS_CROWDED, DATA_MOVING})
  void fragmentsAreSpread() throws IOException {
    rings.setWeight("fragments", 0, last);
    site.replication("pause");
    push("fragments");
    Warning moving = site.await(DATA_MOVING);
    site.replication("resume");
    moving.runCommand();

    site.await(FRAGMENTS_CROWDED).says("even out their weights, then rebalance and push");
    rings.setWeight("fragments", 100, last);
    push("fragments");
  }

  @Test
  @Cures(RECORDS_CROWDED)
  void recordsAreSpread() throws IOException {
    rings.setWeight("object", 0, nodes.get(1), last);
    push("object");

    site.await(RECORDS_CROWDED).says("even out their weights, then rebalance and push");
    desk.paste("martlet ring wait");
    rings.setWeight("object", 100, nodes.get(1), last);
    push("object");
  }
}
