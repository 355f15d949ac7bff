package org.martlet.replicator.fragment;

import com.google.common.collect.Iterables;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.martlet.common.device.Probations;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.fragment.BodyCheck;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.DeviceId;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.Roots;
import org.martlet.replicator.run.FragmentStatus;
import org.martlet.replicator.run.FragmentWork;
import org.martlet.replicator.run.InlineWorkers;
import org.martlet.replicator.run.PeerHealth;
import org.martlet.replicator.run.Prober;
import org.martlet.replicator.run.ReplicationStatus;
import org.martlet.replicator.run.RootServers;
import org.martlet.replicator.run.Rounds;
import org.martlet.replicator.run.Space;
import org.martlet.replicator.sweep.HandoverReports;
import org.martlet.replicator.sweep.OrphanCheck;
import org.martlet.replicator.sweep.ScanNotes;
import org.martlet.replicator.sweep.Sweeper;
import org.martlet.replicator.sweep.SweptCluster;

/// A machine with one device, its own clock and rings, and the real repair and sweeper.
final class SimNode {
  /// Repeated work, which others may interrupt at each of its requests.
  final class Loop {
    private final Supplier<Duration> step;
    private long due;

    Loop(Supplier<Duration> step) {
      this.step = step;
    }

    void runIfDue() {
      if (up && due <= cluster.clock.getAsLong()) {
        run();
      }
    }

    void run() {
      due = Long.MAX_VALUE;
      Duration pause = step.get();
      due = cluster.clock.getAsLong() + pause.toNanos();
    }
  }

  final SimCluster cluster;
  final RingDevice device;
  final FakeFragments fragments = new FakeFragments(this);
  final SimRecords records = new SimRecords(this);
  final Map<String, Loop> loops = new LinkedHashMap<>();
  final Set<SimNode> cutFrom = new HashSet<>();
  RingHolder recordRings;
  RingHolder bodyRings;
  FragmentRepair repair;
  BodyCheck orphans;
  Duration skew = Duration.ZERO;
  boolean up;
  long paid;
  int marks;

  private final Map<Space, PeerHealth> healths = new HashMap<>();

  SimNode(SimCluster cluster, int id) {
    this.cluster = cluster;
    this.device = RingDevice.of(new DeviceId(id), 1, id, "192.0.2." + id, 6200, "d" + id, 1);
  }

  Instant now() {
    return cluster.clock.instant().plus(skew);
  }

  /// Starts the process, which remembers only what is on its disk.
  void start() {
    up = true;
    boolean hasRested = recordRings.hasRested();
    recordRings = new RingHolder(recordRings.current(), recordRings.previous(), cluster.clock);
    if (hasRested) {
      recordRings.rested(recordRings.current(), false);
    }
    loops.clear();
    healths.clear();
    fragments.restart();
    Function<RingDevice, DeviceFragments> toFragments =
        link(DeviceFragments.class, peer -> peer.fragments);
    Function<RingDevice, BodyReferences> toRecords =
        link(BodyReferences.class, peer -> peer.records);
    repair =
        new FragmentRepair(
            new RepairedDevice(
                device.device(),
                other -> other.id().equals(device.id()),
                toFragments.apply(device),
                () -> marks++),
            List.of(
                new BodyRing(
                    SimCluster.POLICY,
                    Optional.of(cluster.scheme).filter(scheme -> !scheme.isCopies()),
                    bodyRings)),
            new RepairEnvironment(
                toFragments,
                toRecords,
                policy -> Optional.of(recordRings),
                SimCluster.CODECS,
                bytes -> paid += bytes,
                Runnable::run),
            new FragmentWork.Node(
                SimCluster.INTERVAL,
                this::now,
                InlineWorkers.ofNode(),
                this::health,
                rounds(toFragments),
                () -> false));
    repair.loops().forEach((name, step) -> loops.put(name, new Loop(step)));
    SweptCluster swept =
        new SweptCluster(
            policy -> Optional.of(recordRings),
            policy -> Optional.of(bodyRings),
            toRecords,
            toFragments,
            (server, policy) -> report(server),
            SimCluster.TIMES,
            SimCluster.RECLAIM_AGE);
    orphans = new OrphanCheck(swept, cluster.clock, Runnable::run);
    Sweeper sweeper = new Sweeper(swept, this::now, cluster.clock, cluster.random, Runnable::run);
    sweeper.add(
        toRecords.apply(device),
        toFragments.apply(device),
        ScanNotes.NONE,
        new Probations(new CrashDisk(new PowerSwitch(), Path.of("/d")), Path.of("/d"), "fragments"),
        List.of(SimCluster.POLICY));
    loops.put("sweep", new Loop(sweeper::step));
  }

  /// Each node is a server with one device.
  private Rounds rounds(Function<RingDevice, DeviceFragments> toFragments) {
    RootServers servers =
        new RootServers() {
          @Override
          public Endpoint own(Space space) {
            return new Endpoint(device.ip(), device.port());
          }

          @Override
          public Map<RootQuestion, Roots> ask(Endpoint server, List<RootQuestion> questions)
              throws ReplicaFault {
            RootQuestion only = Iterables.getOnlyElement(questions);
            List<FragmentDigest> asked =
                toFragments
                    .apply(at(server).device)
                    .digests(only.policy(), only.partPower())
                    .stream()
                    .filter(
                        one -> only.firstFrom(one.partition().value()) == one.partition().value())
                    .toList();
            return Map.of(only, new Roots.OfFragments(asked));
          }
        };
    return new Rounds(SimCluster.INTERVAL, Duration.ZERO, servers, Runnable::run, this::now);
  }

  private SimNode at(Endpoint server) {
    return cluster.nodes.stream()
        .filter(node -> node.device.ip().equals(server.host()))
        .findFirst()
        .orElseThrow();
  }

  /// A disk outside its machine.
  record Disk(List<SimRecords.Entry> records, Map<FragmentName, FakeFragments.Stored> fragments) {}

  Disk snapshot() {
    return new Disk(List.copyOf(records.entries.values()), new TreeMap<>(fragments.stored));
  }

  /// Starts with an empty disk.
  void replaceDisk() {
    fragments.stored.clear();
    fragments.rotten.clear();
    records.wipe();
    start();
  }

  private PeerHealth health(Space space, Supplier<Ring> ring, Prober.Probe probe) {
    return healths.computeIfAbsent(
        space,
        any -> {
          PeerHealth health = new PeerHealth(this::now, SimCluster.INTERVAL);
          loops.put(
              "probe-" + space, new Loop(new Prober(ring, probe, health, Runnable::run)::step));
          return health;
        });
  }

  private HandoverReports.Report report(Endpoint server) throws ReplicaFault {
    SimNode peer = at(server);
    travel(peer);
    Set<String> settled = peer.records.isSettled() ? Set.of(peer.device.device()) : Set.of();
    return new HandoverReports.Report(
        peer.recordRings.current().version(), settled, Set.of(), Set.of());
  }

  boolean reaches(SimNode peer) {
    return up && peer.up && (peer == this || !cutFrom.contains(peer));
  }

  private <T> Function<RingDevice, T> link(Class<T> type, Function<SimNode, T> service) {
    List<T> links =
        cluster.nodes.stream().map(peer -> link(type, peer, service.apply(peer))).toList();
    return to -> links.get(to.id().value());
  }

  private <T> T link(Class<T> type, SimNode peer, T service) {
    InvocationHandler network =
        (proxy, method, arguments) -> {
          cluster.requests += peer == this ? 0 : 1;
          cluster.beforeRequest.accept(this, method.getName());
          travel(peer);
          try {
            Object response = method.invoke(service, arguments);
            if (!method.getName().equals("read")) {
              travel(peer);
            }
            return response;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, network));
  }

  private void travel(SimNode peer) throws ReplicaFault {
    if (!reaches(peer) || cluster.random.nextDouble() < cluster.loss) {
      throw new ReplicaFault(ReplicaFault.Kind.UNREACHABLE, peer + " does not answer");
    }
  }

  /// The index that belongs here by this node's ring.
  OptionalInt home(BodyName body) {
    int row = cluster.primaries(bodyRings.current(), body.hash()).indexOf(this);
    return row < 0 ? OptionalInt.empty() : OptionalInt.of(cluster.scheme.isCopies() ? 0 : row);
  }

  /// Takes the newest rings.
  void learnRings() {
    bodyRings.replace(cluster.bodyRing);
    if (recordRings.current() != cluster.recordRing) {
      recordRings.replace(cluster.recordRing);
    }
  }

  /// A storage node forgets previous rings as soon as its own part of the move is done.
  void followRings() {
    learnRings();
    if (ringState().settled() && ringState().version() == cluster.bodyRing.version()) {
      bodyRings.settled(bodyRings.previous());
    }
    if (records.isSettled()) {
      recordRings.settled(recordRings.previous());
    }
  }

  FragmentStatus status() {
    return repair.status().getFirst();
  }

  ReplicationStatus.RingState ringState() {
    return repair.passes(Budget.Waiting.NOT).getFirst().ring();
  }

  @Override
  public String toString() {
    return device.device();
  }
}
