package org.martlet.replicator.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.ErasureTimes;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.ManualClock;
import org.martlet.replicator.run.FragmentStatus;
import org.martlet.replicator.run.ReplicationStatus;

/// Machines in one thread, with a ring of three replicas for records, and one for bodies.
final class SimCluster {
  static final int POLICY = 1;
  static final Codecs CODECS = Codecs.scalar();
  static final Duration INTERVAL = Duration.ofSeconds(30);
  static final Duration RECLAIM_AGE = Duration.ofMinutes(3);
  static final ErasureTimes TIMES =
      new ErasureTimes(Duration.ofSeconds(20), Duration.ofSeconds(9), Duration.ofSeconds(20));
  private static final int PART_POWER = 2;

  final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  final Random random;
  final Scheme scheme;
  final List<SimNode> nodes;
  Ring recordRing;
  Ring bodyRing;

  /// They have no weight in further rings.
  final Set<SimNode> drained = new HashSet<>();

  /// The chance that a request or a response is lost.
  double loss;

  /// Between different machines.
  long requests;

  BiConsumer<SimNode, String> beforeRequest = (sender, method) -> {};
  BiConsumer<SimNode, FragmentName> whenDropped = (node, name) -> {};
  Runnable afterStep = () -> {};

  private long ringVersion;

  SimCluster(Scheme scheme, int machines, long seed) {
    this.scheme = scheme;
    this.random = new Random(seed);
    this.nodes = IntStream.range(0, machines).mapToObj(id -> new SimNode(this, id)).toList();
    recordRing = ring(partition -> shuffled().subList(0, 3));
    bodyRing = ring(partition -> shuffled().subList(0, scheme.fragments()));
    for (SimNode node : nodes) {
      node.recordRings = new RingHolder(recordRing);
      node.recordRings.rested(recordRing, true);
      node.bodyRings = new RingHolder(bodyRing);
      node.start();
    }
  }

  List<SimNode> shuffled() {
    List<SimNode> order = new ArrayList<>(nodes);
    Collections.shuffle(order, random);
    return order;
  }

  Ring ring(Function<PartitionId, List<SimNode>> primaries) {
    List<List<SimNode>> all =
        IntStream.range(0, 1 << PART_POWER).mapToObj(PartitionId::new).map(primaries).toList();
    int[][] rows = new int[all.getFirst().size()][];
    Arrays.setAll(rows, row -> all.stream().mapToInt(of -> nodes.indexOf(of.get(row))).toArray());
    List<RingDevice> devices =
        nodes.stream()
            .map(node -> drained.contains(node) ? withoutWeight(node.device) : node.device)
            .toList();
    return Ring.of(PART_POWER, devices, rows, ++ringVersion);
  }

  private static RingDevice withoutWeight(RingDevice of) {
    return RingDevice.of(of.id(), of.region(), of.zone(), of.ip(), of.port(), of.device(), 0);
  }

  /// In each partition, any device takes one row. If it had another, the two devices swap.
  Ring changed(Ring ring) {
    return ring(
        partition -> {
          List<SimNode> row =
              new ArrayList<>(ring.primaries(partition).stream().map(this::node).toList());
          SimNode coming = any(nodes);
          SimNode going = any(row);
          row.replaceAll(node -> node == going ? coming : node == coming ? going : node);
          return row;
        });
  }

  <T> T any(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  SimNode node(RingDevice device) {
    return nodes.get(device.id().value());
  }

  List<SimNode> primaries(Ring ring, ObjectHash hash) {
    return ring.primaries(ring.partition(hash)).stream().map(this::node).toList();
  }

  List<SimNode> homes(SimBody body) {
    return primaries(bodyRing, body.name().hash());
  }

  /// Whether all machines have this ring of records, and no record that belongs elsewhere.
  boolean haveSettled(Ring ring) {
    return nodes.stream()
        .allMatch(node -> node.recordRings.current() == ring && node.records.isSettled());
  }

  void run(long seconds) {
    for (long i = 0; i < seconds; i++) {
      clock.advance(Duration.ofSeconds(1));
      for (SimNode node : shuffled()) {
        for (SimNode.Loop loop : List.copyOf(node.loops.values())) {
          loop.runIfDue();
          afterStep.run();
        }
      }
    }
  }

  long sum(ToLongFunction<FragmentStatus> number) {
    return nodes.stream().map(SimNode::status).mapToLong(number).sum();
  }

  /// Bodies by their fragments, as the running machines report them.
  Map<Integer, Long> counted() {
    Map<Integer, Long> all = new TreeMap<>();
    nodes.stream()
        .filter(node -> node.up)
        .forEach(
            node ->
                node.status().bodies().forEach((left, count) -> all.merge(left, count, Long::sum)));
    return all;
  }

  /// Primary i has fragment i of these bodies, nothing else is stored, and all machines say so.
  void assertHasExactly(Collection<SimBody> bodies) {
    for (SimNode node : nodes) {
      Map<FragmentName, ByteBuffer> expected = new TreeMap<>();
      for (SimBody body : bodies) {
        int row = homes(body).indexOf(node);
        if (row >= 0) {
          expected.put(body.inRow(row), ByteBuffer.wrap(body.fragments()[body.inRow(row).index()]));
        }
      }
      Map<FragmentName, ByteBuffer> found = new TreeMap<>();
      node.fragments.stored.forEach(
          (name, stored) -> found.put(name, ByteBuffer.wrap(stored.bytes())));
      assertThat(found).as("fragments of %s", node).isEqualTo(expected);
      assertThat(node.fragments.openReads).as("open reads of %s", node).isZero();
      assertThat(node.status().left()).as("work of %s", node).isZero();
      assertThat(node.ringState())
          .isEqualTo(
              new ReplicationStatus.RingState(bodyRing.version(), true, true, true, List.of()));
    }
  }
}
