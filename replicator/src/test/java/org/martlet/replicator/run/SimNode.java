package org.martlet.replicator.run;

import com.google.common.collect.Maps;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.device.Horizon;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Digest;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.Roots;

/// A node with one device and its replicator, in a [SimWorld].
final class SimNode {
  private static final MeterRegistry NO_METERS = new CompositeMeterRegistry();

  /// The work of its replicator, as steps for a single thread.
  final List<Replicator.Loop> loops = new ArrayList<>();

  final SimDevice device;

  /// Empty while it reads that nothing is imported.
  Optional<Horizon> horizon = Optional.empty();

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
            new InlineWorkers(),
            Runnable::run);
    Holding holding =
        new Holding(
            Space.objects(0),
            name,
            this::ring,
            this::previousRings,
            ringDevice -> ringDevice.id().equals(device.id),
            exchange,
            () -> horizon.orElseGet(() -> Horizon.of(now(), Map.of())));
    ReplicatorConfig config =
        new ReplicatorConfig(
            Duration.ofSeconds(30),
            SimWorld.RECLAIM_AGE,
            new ByteSize(0),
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
            new Servers(),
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

  /// Each node is a server with one device.
  private final class Servers implements RootServers {
    @Override
    public Endpoint own(Space space) {
      return new Endpoint("10.0.0." + device.id, 6200);
    }

    @Override
    public Map<RootQuestion, Roots> ask(Endpoint server, List<RootQuestion> questions)
        throws ReplicaFault {
      SimNode to = world.nodes().get(Integer.parseInt(server.host().substring("10.0.0.".length())));
      return world.call(SimNode.this, to, "look", () -> Maps.toMap(questions, to::answer));
    }
  }

  private Roots answer(RootQuestion question) {
    SortedMap<Integer, Digest> all = new TreeMap<>();
    device.roots(question.partPower()).forEach((of, digest) -> all.put(of.value(), digest));
    return question.answerFrom(all);
  }

  void crash() {
    up = false;
    life++;
  }

  /// As earlier releases did, it forgets the previous ring when its own data has settled.
  private List<Ring> previousRings() {
    if (previous != null
        && replicator.status().isSettled(Space.objects(0), device.ring.version())) {
      previous = null;
    }
    return previous == null ? List.of() : List.of(previous);
  }
}
