package org.martlet.replicator.run;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.Budget;
import org.martlet.common.ring.Ring;

/// A node with one device and its replicator, in a [SimWorld].
final class SimNode {
  private static final MeterRegistry NO_METERS = new CompositeMeterRegistry();

  /// The work of its replicator, as steps for a single thread.
  final List<Replicator.Loop> loops = new ArrayList<>();

  final SimDevice device;
  final String name;
  private final SimWorld world;
  private Ring previous;
  private final Map<RecordName, Long> moving = new HashMap<>();
  long skewMillis;
  boolean up;

  /// When it last began to look whether a pass is due.
  long passBegan;

  /// Grows with each start: whatever belongs to an earlier life ends at its next call.
  int life;

  Replicator replicator;

  /// For the next start.
  NodeWorkers nodeWorkers = InlineWorkers.ofNode();

  SimNode(SimWorld world, SimDevice device) {
    this.world = world;
    this.device = device;
    this.name = "d" + device.id;
  }

  Instant now() {
    return Instant.ofEpochMilli(world.now() + skewMillis);
  }

  Ring ring() {
    return device.ring;
  }

  /// Works with a new ring from now on.
  void adopt(Ring next) {
    previous = device.ring;
    device.ring = next;
    moving.clear();
    device
        .records()
        .forEach(
            (hash, held) -> {
              if (!device.isPrimaryOf(hash)) {
                moving.put(hash, held.sequence());
              }
            });
  }

  /// Whether something is still here that the ring moved elsewhere, as it was then.
  boolean hasSomethingMoving() {
    return moving.entrySet().stream()
        .anyMatch(
            entry -> {
              SimDevice.Held held = device.records().get(entry.getKey());
              return held != null && held.sequence() == entry.getValue();
            });
  }

  void start() {
    up = true;
    life++;
    int thisLife = life;
    device.restart();
    Budget budget = new Budget(0, 0, () -> 1, this::now, duration -> world.sleep(duration));
    SimReplica local = new SimReplica(world, this, this);
    Map<Integer, SimReplica> peers = new HashMap<>();
    ObjectExchange exchange =
        new ObjectExchange(
            local,
            peer ->
                peers.computeIfAbsent(
                    peer.id().value(), id -> new SimReplica(world, this, world.nodes().get(id))),
            new InlineWorkers());
    Holding holding =
        new Holding(
            Space.objects(0),
            name,
            this::ring,
            () -> previous == null ? List.of() : List.of(previous),
            ringDevice -> ringDevice.id().equals(device.id),
            exchange);
    ReplicatorConfig config =
        new ReplicatorConfig(
            Duration.ofSeconds(30),
            SimWorld.RECLAIM_AGE,
            new ByteSize(0),
            0,
            1,
            1,
            ReplicatorConfig.DEFAULT.timeouts());
    loops.clear();
    replicator =
        new Replicator(
            config,
            budget,
            this::now,
            NO_METERS,
            new Replicator.Threads(
                nodeWorkers,
                nodeWorkers,
                Runnable::run,
                loop -> {
                  loops.add(loop);
                  return Optional.empty();
                }));
    replicator.add(name, List.of(holding), Optional.of(local), Optional.empty());
    for (Replicator.Loop loop : loops) {
      world.every(this, thisLife, loop);
    }
  }

  void crash() {
    up = false;
    life++;
  }
}
