package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.fail;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.martlet.common.device.Horizon;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.http.Endpoint;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Digest;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.Roots;
import org.martlet.common.runtime.ManualClock;
import org.martlet.replicator.fragment.BodyRing;
import org.martlet.replicator.fragment.FragmentRepair;
import org.martlet.replicator.fragment.RepairEnvironment;
import org.martlet.replicator.fragment.RepairedDevice;
import org.martlet.replicator.plan.DigestSet;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.plan.PassStep;
import org.martlet.replicator.run.SpaceExchange.Comparison;
import org.martlet.replicator.run.SpaceExchange.Handover;

/// Machines with the rings of `martlet cluster` for 8+3, and the real passes over all of them, in
/// one thread. A disk has only digests: one leaf for each partition. Nothing fails.
final class RestingCluster {
  static final Duration INTERVAL = ReplicatorConfig.DEFAULT.interval();
  static final Space FRAGMENTS = new Space(Space.Kind.FRAGMENTS, 1);
  static final Space OBJECTS = Space.objects(0);

  private static final Space BODIES = new Space(Space.Kind.BODIES, 0);
  private static final Scheme SCHEME = new Scheme(8, 3);
  private static final List<Space> RECORDS =
      List.of(OBJECTS, Space.objects(1), Space.CONTAINERS, Space.ACCOUNTS);
  private static final int REPLICAS = 4;

  /// One partition on one disk.
  record Copy(Space space, String disk, int partition) {}

  final ManualClock clock = new ManualClock(Instant.parse("2030-01-01T00:00:00Z"));
  final List<Replicator> machines = new ArrayList<>();

  /// By their kind; those to a machine's own disks, too.
  final Multiset<String> requests = TreeMultiset.create();

  /// Those of the first passes.
  final int firstRequests;

  /// The changes that a copy has, as bits. Each has the lowest.
  final Map<Copy, Long> changes = new HashMap<>();

  /// Whether a server, by its address, fails the request for the roots of many devices.
  Predicate<String> refusesLooks = address -> false;

  Consumer<String> beforeRequest = kind -> {};

  private final int partPower;
  private final Map<Space, Ring> rings = new HashMap<>();
  private final Map<Ring, ListMultimap<String, Integer>> held = new HashMap<>();
  private final List<Replicator.Loop> loops = new ArrayList<>();

  /// Returns after the first passes, which ask every device.
  RestingCluster(int machineCount, int disks, int partPower) {
    this.partPower = partPower;
    Random random = new Random(1);
    RECORDS.forEach(space -> rings.put(space, ring(space, machineCount, disks, REPLICAS, random)));
    rings.put(FRAGMENTS, ring(FRAGMENTS, machineCount, disks, SCHEME.fragments(), random));
    rings.put(BODIES, rings.get(OBJECTS));
    for (int machine = 0; machine < machineCount; machine++) {
      start(machine, disks);
    }
    run(Duration.ofSeconds(1));
    firstRequests = requests.size();
    requests.clear();
  }

  private static Endpoint server(int machine, Space space) {
    int port =
        switch (space.kind()) {
          case OBJECTS, FRAGMENTS, BODIES -> 6200;
          case CONTAINERS -> 6201;
          case ACCOUNTS -> 6202;
        };
    return new Endpoint("192.0.2." + machine, port);
  }

  /// The disks of a partition are on as many machines as there are.
  private Ring ring(Space space, int machineCount, int disks, int rowCount, Random random) {
    List<RingDevice> devices = new ArrayList<>();
    for (int id = 0; id < machineCount * disks; id++) {
      Endpoint at = server(id / disks, space);
      devices.add(
          RingDevice.of(new DeviceId(id), 1, id / disks, at.host(), at.port(), "d" + id, 1));
    }
    List<Integer> order = new ArrayList<>(IntStream.range(0, machineCount).boxed().toList());
    int[][] rows = new int[rowCount][1 << partPower];
    ListMultimap<String, Integer> partitions = ArrayListMultimap.create();
    for (int partition = 0; partition < 1 << partPower; partition++) {
      Collections.shuffle(order, random);
      Set<Integer> taken = new HashSet<>();
      for (int row = 0; row < rowCount; row++) {
        do {
          rows[row][partition] = order.get(row % machineCount) * disks + random.nextInt(disks);
        } while (!taken.add(rows[row][partition]));
        partitions.put("d" + rows[row][partition], partition);
      }
    }
    Ring ring = Ring.of(partPower, devices, rows, 1);
    held.put(ring, partitions);
    return ring;
  }

  private void start(int machine, int disks) {
    Replicator replicator =
        new Replicator(
            ReplicatorConfig.DEFAULT,
            Budget.unlimited(),
            new Servers(machine),
            clock::instant,
            new CompositeMeterRegistry(),
            new Replicator.Threads(
                InlineWorkers.ofNode(),
                InlineWorkers.ofNode(),
                Runnable::run,
                loop -> {
                  loops.add(loop);
                  return Optional.empty();
                }));
    machines.add(replicator);
    for (int id = machine * disks; id < (machine + 1) * disks; id++) {
      String disk = "d" + id;
      Predicate<RingDevice> isThis = device -> device.device().equals(disk);
      List<Holding> holdings =
          RECORDS.stream()
              .map(
                  space ->
                      new Holding(
                          space,
                          disk,
                          () -> rings.get(space),
                          List::of,
                          isThis,
                          new Disk(space, disk),
                          () -> Horizon.of(Instant.MAX, Map.of())))
              .toList();
      replicator.add(
          disk, holdings, Optional.empty(), Optional.of(node -> repair(disk, isThis, node)));
    }
  }

  private FragmentWork repair(String disk, Predicate<RingDevice> isThis, FragmentWork.Node node) {
    return new FragmentRepair(
        new RepairedDevice(disk, isThis, fragments(disk), () -> {}),
        List.of(
            new BodyRing(0, Optional.empty(), new RingHolder(rings.get(BODIES))),
            new BodyRing(1, Optional.of(SCHEME), new RingHolder(rings.get(FRAGMENTS)))),
        new RepairEnvironment(
            peer -> fragments(peer.device()),
            peer -> fail("no body is in doubt"),
            policy -> Optional.empty(),
            Codecs.scalar(),
            bytes -> {},
            Runnable::run),
        node);
  }

  /// Each loop takes a step every second.
  void run(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      clock.advance(Duration.ofSeconds(1));
      for (Replicator.Loop loop : List.copyOf(loops)) {
        var unused = loop.step().get();
      }
    }
  }

  /// The copies of a partition, in the order of its primaries.
  List<Copy> copies(Space space, int partition) {
    return rings.get(space).primaries(new PartitionId(partition)).stream()
        .map(primary -> new Copy(space, primary.device(), partition))
        .toList();
  }

  private void count(String kind) {
    requests.add(kind);
    beforeRequest.accept(kind);
  }

  private Digest digest(Copy copy) {
    return new Digest(copy.partition(), changes.getOrDefault(copy, 1L));
  }

  private List<Integer> partitions(Space space, String disk) {
    return space.equals(BODIES) ? List.of() : held.get(rings.get(space)).get(disk);
  }

  private List<FragmentDigest> fragmentDigests(int policy, String disk, IntPredicate isAsked) {
    List<FragmentDigest> digests = new ArrayList<>();
    for (int partition : partitions(policy == 0 ? BODIES : FRAGMENTS, disk)) {
      if (isAsked.test(partition)) {
        Copy copy = new Copy(FRAGMENTS, disk, partition);
        int index = copies(FRAGMENTS, partition).indexOf(copy);
        digests.add(new FragmentDigest(new PartitionId(partition), index, 1, digest(copy)));
      }
    }
    return digests;
  }

  /// Any request for more than digests finds nothing. Hints cost no request while there are none.
  private DeviceFragments fragments(String disk) {
    InvocationHandler device =
        (proxy, method, arguments) -> {
          if (method.getName().equals("takeHints")) {
            return List.of();
          }
          count("fragment " + method.getName());
          if (!method.getName().equals("digests")) {
            return List.of();
          }
          Set<?> asked = arguments.length == 2 ? null : Set.copyOf((Collection<?>) arguments[2]);
          return fragmentDigests(
              (int) arguments[0],
              disk,
              one -> asked == null || asked.contains(new PartitionId(one)));
        };
    Class<?>[] types = {DeviceFragments.class};
    return (DeviceFragments) Proxy.newProxyInstance(getClass().getClassLoader(), types, device);
  }

  private final class Servers implements RootServers {
    private final int machine;

    Servers(int machine) {
      this.machine = machine;
    }

    @Override
    public Endpoint own(Space space) {
      return server(machine, space);
    }

    @Override
    public Map<RootQuestion, Roots> ask(Endpoint server, List<RootQuestion> questions)
        throws ReplicaFault {
      count("look");
      if (refusesLooks.test(server.host())) {
        throw new ReplicaFault(ReplicaFault.Kind.UNAVAILABLE, "it answered 503");
      }
      return Maps.toMap(questions, question -> answer(server, question));
    }

    private Roots answer(Endpoint server, RootQuestion asked) {
      if (asked.kind() == RootQuestion.Kind.FRAGMENTS) {
        return new Roots.OfFragments(
            fragmentDigests(asked.policy(), asked.device(), one -> asked.firstFrom(one) == one));
      }
      Space space =
          RECORDS.stream()
              .filter(one -> one.policy() == asked.policy() && own(one).port() == server.port())
              .findFirst()
              .orElseThrow();
      SortedMap<Integer, Digest> all = new TreeMap<>();
      partitions(space, asked.device())
          .forEach(one -> all.put(one, digest(new Copy(space, asked.device(), one))));
      return asked.answerFrom(all);
    }
  }

  /// The records of one space on one disk.
  private final class Disk implements Replica, SpaceExchange {
    private final Space space;
    private final String name;

    Disk(Space space, String name) {
      this.space = space;
      this.name = name;
    }

    private Copy copy(PartitionId partition) {
      return new Copy(space, name, partition.value());
    }

    @Override
    public SortedMap<PartitionId, Digest> roots(int power) {
      count("roots");
      SortedMap<PartitionId, Digest> all = new TreeMap<>();
      partitions(space, name).stream()
          .map(PartitionId::new)
          .forEach(one -> all.put(one, digest(copy(one))));
      return all;
    }

    @Override
    public SortedMap<PartitionId, Digest> differing(
        int power, SortedMap<PartitionId, Digest> ours) {
      count("differing");
      SortedMap<PartitionId, Digest> here = new TreeMap<>();
      ours.keySet().forEach(one -> here.put(one, digest(copy(one))));
      here.entrySet().removeIf(one -> one.getValue().equals(ours.get(one.getKey())));
      return here;
    }

    @Override
    public LeafDigests leaves(int power, PartitionId partition, int bits) {
      count("leaves");
      return new LeafDigests(
          power, true, DigestSet.of(Map.of(Leaf.of(partition, power), digest(copy(partition)))));
    }

    @Override
    public boolean inTouch(boolean whole) {
      count("in-touch");
      return true;
    }

    @Override
    public Replica local() {
      return this;
    }

    @Override
    public Replica peer(RingDevice device) {
      return new Disk(space, device.device());
    }

    @Override
    public Comparison compare(Pass pass, RingDevice peer, HashRange range) {
      count("records");
      PartitionId partition = range.first().partition(partPower);
      changes.merge(
          new Copy(space, peer.device(), partition.value()),
          changes.getOrDefault(copy(partition), 1L),
          (theirs, ours) -> theirs | ours);
      return Comparison.DIFFERED;
    }

    @Override
    public Handover giveAway(Pass pass, PassStep.GiveAway step) {
      return fail("nothing is out of its place");
    }
  }
}
