package org.martlet.replicator.fragment;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.fragment.SimRecords.Entry;

/// Writers and readers as proxies run them, one request at a time, and what they may expect.
final class SimClients {
  private static final int NAMES = 16;

  private final SimCluster cluster;
  private final Random random;
  private final Map<ObjectHash, Entry> acknowledged = new TreeMap<>();
  private final List<Writer> writers = new ArrayList<>();
  private final List<Reader> readers = new ArrayList<>();
  private final Set<ObjectHash> resting = new HashSet<>();
  private long time;
  private long commits;

  SimClients(SimCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random;
  }

  /// The bodies of all records that a client can see, now or after replication.
  List<SimBody> live() {
    Set<SimBody> live = Collections.newSetFromMap(new IdentityHashMap<>());
    for (SimNode node : cluster.nodes) {
      for (Entry entry : node.records.entries.values()) {
        if (entry.equals(acknowledged.get(entry.hash()))
            || (isUnacknowledged(entry) && !node.records.returned.contains(entry))) {
          entry.body().ifPresent(live::add);
        }
      }
    }
    return live.stream().sorted(Comparator.comparing(SimBody::name)).toList();
  }

  boolean isUnacknowledged(Entry entry) {
    return entry.isAfter(acknowledged.get(entry.hash()));
  }

  /// A failed write that replication has brought to a majority is as final as any other.
  void noteReplicated(SimNode node) {
    for (Entry entry : node.records.entries.values()) {
      if (isUnacknowledged(entry)
          && !node.records.returned.contains(entry)
          && node.records.primaries(entry.hash()).stream()
                  .filter(primary -> primary.records.covers(entry))
                  .count()
              >= 2) {
        acknowledged.put(entry.hash(), entry);
      }
    }
  }

  /// Also those that are being written or read.
  List<SimBody> inUse() {
    return Stream.of(
            live().stream(),
            writers.stream().flatMap(writer -> writer.entry.body().stream()),
            readers.stream().map(reader -> reader.body))
        .flatMap(Function.identity())
        .toList();
  }

  /// Whether a device has the only replica of a record that was, or may yet be, acknowledged.
  boolean relyOn(SimNode node) {
    return writers.stream().anyMatch(writer -> writer.committed.contains(node))
        || acknowledged.values().stream()
            .anyMatch(
                entry ->
                    cluster.nodes.stream()
                        .allMatch(other -> other == node || !other.records.covers(entry)));
  }

  /// The bodies whose readers have been able to renew all holds.
  List<SimBody> held() {
    return readers.stream().map(reader -> reader.body).toList();
  }

  /// Leaves some names alone whose newest record only this device has, so that it stays the newest.
  void abandon(SimNode node) {
    for (Entry entry : node.records.entries.values()) {
      if (resting.size() < NAMES / 3
          && isUnacknowledged(entry)
          && entry.body().isPresent()
          && cluster.nodes.stream()
              .noneMatch(other -> other != node && other.records.covers(entry))) {
        resting.add(entry.hash());
      }
    }
  }

  /// Begins a deletion, an upload, a rewrite or a read.
  void begin() {
    SimNode proxy = cluster.any(cluster.nodes);
    SimBody body =
        SimBody.of(
            "o" + random.nextInt(NAMES),
            cluster.scheme,
            1 + random.nextInt(40),
            proxy.now(),
            random);
    ObjectHash hash = body.name().hash();
    if (resting.contains(hash)) {
      return;
    }
    Optional<Entry> current =
        Optional.ofNullable(acknowledged.get(hash))
            .filter(entry -> entry.body().filter(live()::contains).isPresent());
    switch (random.nextInt(6)) {
      case 0 -> writers.add(new Writer(proxy, new Entry(hash, ++time, 0, Optional.empty())));
      case 1 ->
          current.ifPresent(
              read ->
                  writers.add(
                      new Writer(proxy, new Entry(hash, read.time(), ++time, Optional.of(body)))));
      case 2 ->
          current.flatMap(Entry::body).ifPresent(read -> readers.add(new Reader(proxy, read)));
      default -> writers.add(new Writer(proxy, new Entry(hash, ++time, 0, Optional.of(body))));
    }
  }

  /// Lets each writer send one request.
  ///
  /// @return whether a device has taken a record
  boolean write() {
    long before = commits;
    writers.removeIf(writer -> !writer.step());
    return commits > before;
  }

  /// Called once a second.
  void read() {
    readers.removeIf(reader -> !reader.step());
  }

  private final class Writer {
    private final SimNode proxy;
    private final Entry entry;
    private final Deque<BooleanSupplier> steps = new ArrayDeque<>();
    private final List<SimNode> holders = new ArrayList<>();
    private final List<FragmentName> missed = new ArrayList<>();
    private final List<SimNode> committed = new ArrayList<>();
    private Instant stalledUntil = Instant.EPOCH;

    Writer(SimNode proxy, Entry entry) {
      this.proxy = proxy;
      this.entry = entry;
      entry.body().ifPresent(this::planFragments);
      proxy.records.primaries(entry.hash()).forEach(primary -> steps.add(() -> commit(primary)));
    }

    private void planFragments(SimBody body) {
      Ring ring = proxy.bodyRings.current();
      Iterator<RingDevice> handoffs = ring.handoffs(ring.partition(entry.hash())).iterator();
      List<SimNode> homes = cluster.primaries(ring, entry.hash());
      for (SimNode home : homes) {
        int row = homes.indexOf(home);
        steps.add(
            () ->
                put(body, row, home)
                    || (handoffs.hasNext()
                        && random.nextBoolean()
                        && put(body, row, cluster.node(handoffs.next())))
                    || missed.add(body.inRow(row)));
      }
      steps.add(
          () -> {
            holders.stream()
                .limit(1)
                .forEach(first -> first.fragments.hintMissed(SimCluster.POLICY, missed));
            return holders.size() >= cluster.scheme.writeQuorum();
          });
    }

    private boolean put(SimBody body, int row, SimNode node) {
      if (!proxy.reaches(node)) {
        return false;
      }
      try {
        body.write(row, node.fragments);
        return holders.add(node);
      } catch (ReplicaFault e) {
        return false;
      }
    }

    private boolean commit(SimNode primary) {
      if (proxy.reaches(primary) && primary.records.commit(entry)) {
        committed.add(primary);
        commits++;
      }
      if (committed.size() >= 2 && entry.isAfter(acknowledged.get(entry.hash()))) {
        acknowledged.put(entry.hash(), entry);
      }
      return true;
    }

    /// Before any request, it may die, or stall for up to three commit windows.
    boolean step() {
      Instant now = cluster.clock.instant();
      if (now.isBefore(stalledUntil)) {
        return true;
      }
      if (random.nextInt(20) == 0) {
        stalledUntil =
            now.plusSeconds(random.nextLong(3 * SimCluster.TIMES.commitWindow().toSeconds()));
        return true;
      }
      return random.nextInt(20) != 0 && steps.remove().getAsBoolean() && !steps.isEmpty();
    }
  }

  /// Reads for up to a minute. It loses its claim if a device of the body is out of reach, or if
  /// the body's fragments move: holds stay on their devices.
  private final class Reader {
    private final SimNode proxy;
    private final SimBody body;
    private final List<SimNode> devices;
    private final int seconds = random.nextInt(60);
    private int passed;

    Reader(SimNode proxy, SimBody body) {
      this.proxy = proxy;
      this.body = body;
      this.devices =
          cluster.nodes.stream()
              .filter(
                  node ->
                      cluster.homes(body).contains(node)
                          || !node.fragments.of(body.name()).isEmpty())
              .toList();
    }

    boolean step() {
      if (++passed % (SimCluster.TIMES.grace().toSeconds() / 3) == 0) {
        devices.forEach(node -> node.fragments.hold(body.name()));
      }
      return passed < seconds
          && cluster.nodes.stream()
              .allMatch(
                  node ->
                      devices.contains(node)
                          ? proxy.reaches(node)
                          : node.home(body.name()).isEmpty());
    }
  }
}
