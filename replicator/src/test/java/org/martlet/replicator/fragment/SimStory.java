package org.martlet.replicator.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;

/// Clients and faults on a [SimCluster], with the invariants; then quiet.
final class SimStory {
  private static final int MAX_DEPTH = 3;

  /// Disks still return for so long after the other faults.
  private static final int RETURN_SECONDS = 40;

  private final SimCluster cluster;
  private final SimClients clients;
  private final Random random;
  private final Map<SimNode, SimNode.Disk> shelf = new HashMap<>();
  private int depth;
  private boolean changed;
  long swept;

  SimStory(SimCluster cluster) {
    this.cluster = cluster;
    this.clients = new SimClients(cluster);
    this.random = cluster.random;
    cluster.whenDropped = this::checkDrop;
    cluster.beforeRequest = (sender, method) -> interleave();
    cluster.afterStep = this::check;
  }

  void tell(int faultSeconds, int quietSeconds) {
    for (SimNode node : cluster.nodes) {
      node.skew = Duration.ofSeconds(random.nextInt(-15, 16));
      node.start();
    }
    cluster.loss = 0.002;
    for (int second = 0; second < faultSeconds; second++) {
      clients.begin();
      fault(cluster.any(cluster.nodes));
      tick();
    }
    cluster.loss = 0;
    cluster.nodes.forEach(this::heal);
    for (int second = 0; second < quietSeconds; second++) {
      if (second < RETURN_SECONDS) {
        returnDisk(cluster.any(cluster.nodes));
      }
      tick();
    }
    for (SimNode node : cluster.nodes) {
      assertThat(node.records.entries.values()).noneMatch(clients::isUnacknowledged);
    }
    cluster.assertHasExactly(clients.live());
    assertThat(cluster.counted())
        .isEqualTo(Map.of(cluster.scheme.fragments(), (long) clients.live().size()));
  }

  private void tick() {
    clients.read();
    clients.write();
    for (SimNode node : cluster.nodes) {
      if (node.up && random.nextInt(15) == 0) {
        node.records.replicate();
        cluster.nodes.forEach(clients::noteReplicated);
      }
      if (node.up && random.nextInt(8) == 0) {
        node.followRings();
      }
    }
    changed = true;
    check();
    cluster.run(1);
  }

  /// Between two requests of one loop, other loops and writers go on, and rings arrive.
  private void interleave() {
    if (depth < MAX_DEPTH && random.nextInt(6) == 0) {
      depth++;
      SimNode node = cluster.any(cluster.nodes);
      int choice = random.nextInt(40);
      if (choice == 0 && node.up) {
        node.learnRings();
      } else if (choice < 8) {
        changed |= clients.write();
      } else {
        cluster.any(List.copyOf(node.loops.values())).runIfDue();
      }
      depth--;
    }
  }

  private void fault(SimNode node) {
    switch (random.nextInt(60)) {
      case 0 -> node.up = false;
      case 1 -> node.cutFrom.addAll(cluster.shuffled().subList(0, 3));
      case 2 -> node.fragments.full = true;
      case 3 -> node.start();
      case 4 -> cluster.bodyRing = cluster.changed(cluster.bodyRing);
      case 5 -> changeRecordRing();
      case 6, 7 -> loseDisk(node);
      case 14, 15, 16 -> returnDisk(node);
      case 17, 18, 19, 20, 21, 22 ->
          cluster.nodes.stream().filter(this::hasFailedWrite).findFirst().ifPresent(this::loseDisk);
      case 8, 9, 10, 11, 12, 13 -> rot(node);
      default -> {
        if (random.nextInt(3) == 0) {
          heal(node);
        }
      }
    }
  }

  private void heal(SimNode node) {
    node.cutFrom.clear();
    node.fragments.full = false;
    node.fragments.scrub();
    if (!node.up) {
      node.start();
    }
  }

  /// Only after the last change has settled, as `cluster apply` does. Up to two replicas move.
  private void changeRecordRing() {
    if (cluster.haveSettled(cluster.recordRing)) {
      cluster.recordRing = cluster.changed(cluster.changed(cluster.recordRing));
    }
  }

  private boolean hasFailedWrite(SimNode node) {
    return !shelf.containsKey(node)
        && node.records.entries.values().stream().anyMatch(clients::isUnacknowledged);
  }

  private boolean canLose(SimNode node) {
    return !clients.relyOn(node)
        && clients.inUse().stream().allMatch(body -> survives(body.name(), node));
  }

  private void loseDisk(SimNode node) {
    if (canLose(node)) {
      if (shelf.putIfAbsent(node, node.snapshot()) == null) {
        clients.abandon(node);
      }
      node.replaceDisk();
    }
  }

  /// By now, the rings may place its records elsewhere.
  private void returnDisk(SimNode node) {
    if (shelf.containsKey(node) && canLose(node)) {
      SimNode.Disk old = shelf.remove(node);
      node.replaceDisk();
      node.fragments.stored.putAll(old.fragments());
      old.records().forEach(entry -> node.records.entries.put(entry.hash(), entry));
      node.records.returned.addAll(old.records());
    }
  }

  private void rot(SimNode node) {
    if (!node.fragments.stored.isEmpty()) {
      FragmentName name = cluster.any(List.copyOf(node.fragments.stored.keySet()));
      if (survives(name.body(), node)) {
        node.fragments.rotten.add(name);
      }
    }
  }

  /// Whether a loss is within what the scheme promises.
  private boolean survives(BodyName body, SimNode losing) {
    Set<Integer> left = new HashSet<>();
    Set<Integer> lost = new HashSet<>();
    for (SimNode node : cluster.nodes) {
      for (FragmentName name : node.fragments.of(body).keySet()) {
        (node == losing || node.fragments.rotten.contains(name) ? lost : left)
            .add(identity(node, name));
      }
    }
    lost.removeAll(left);
    return losing.fragments.of(body).isEmpty()
        || (left.size() >= cluster.scheme.data() && lost.size() <= cluster.scheme.parity());
  }

  private int identity(SimNode node, FragmentName name) {
    return cluster.scheme.isCopies() ? node.device.id().value() : name.index();
  }

  /// No removal may leave a live body with fewer different fragments than it had.
  private void checkDrop(SimNode node, FragmentName name) {
    changed = true;
    if (clients.live().stream().noneMatch(body -> body.name().equals(name.body()))) {
      swept++;
      return;
    }
    assertThat(
            cluster.nodes.stream()
                .filter(other -> other.fragments.stored.containsKey(name))
                .filter(other -> !other.fragments.rotten.contains(name))
                .count())
        .as("other sound copies of %s, which is live and was dropped by %s", name, node)
        .isGreaterThanOrEqualTo(cluster.scheme.isCopies() ? cluster.scheme.writeQuorum() : 1);
  }

  private void check() {
    if (changed) {
      changed = false;
      clients.live().forEach(body -> checkDurable(body, "is live"));
      clients.held().forEach(body -> checkDurable(body, "is being read"));
    }
  }

  private void checkDurable(SimBody body, String why) {
    Set<Integer> good = new HashSet<>();
    for (SimNode node : cluster.nodes) {
      for (FragmentName name : node.fragments.of(body.name()).keySet()) {
        if (!node.fragments.rotten.contains(name)) {
          good.add(name.index());
        }
      }
    }
    if (good.size() < cluster.scheme.data()) {
      throw new AssertionError(body.name() + " " + why + ", and has only the fragments " + good);
    }
  }
}
