package org.martlet.replicator.run;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.DigestTable;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.roots.Roots;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.plan.PassPlan;
import org.martlet.replicator.plan.PassStep;
import org.martlet.replicator.run.ReplicationStatus.Phase;

/// One replication pass over the data of one space on one local device. It first hands over data
/// that belongs on other devices, then compares with every other primary, then reclaims tombstones.
///
/// - Threads: one runs it; its steps run on those of the [NodeWorkers].
final class DevicePass {
  /// The greatest age of our root digests during a pass. Later changes look like differences.
  private static final long ROOTS_MILLIS_MAX = 2_000;

  private static final int FINEST_LEAF = 31;

  /// A handoff partition that waits only for primaries that do not answer.
  ///
  /// @param root its digest when all others had the data
  /// @param silent the primaries that it waits for
  /// @param until when the others are asked again, whose new tombstones would not last for ever
  record Stuck(
      Ring ring,
      Digest root,
      List<RingDevice> silent,
      SpaceExchange.Handover handover,
      Instant until) {}

  /// What the passes of one worker share; several threads update it.
  ///
  /// @param stuck handoff partitions that need no new try
  /// @param comparing labels of the devices with which they compare now. Two passes that push to
  ///     one device would send everything twice
  record Shared(
      Map<PartitionId, Stuck> stuck,
      Set<String> comparing,
      NearerSources nearer,
      RestingPartitions resting,
      PassPlans plans) {
    Shared() {
      this(
          new ConcurrentHashMap<>(),
          ConcurrentHashMap.newKeySet(),
          new NearerSources(),
          new RestingPartitions(),
          new PassPlans());
    }
  }

  /// Receives the progress of a pass.
  interface Report {
    /// Ignores everything.
    Report NONE = new Report() {};

    /// @param partitions how many partitions the phase has
    default void phase(Phase phase, int partitions) {}

    default void partitionsDone(int count) {}

    /// @param partitions how many partitions have data here that belongs elsewhere
    default void handoffsFound(int partitions) {}

    default void gaveAway(SpaceExchange.Handover handover) {}

    /// A partition stays here only for silent primaries, which are no majority.
    default void delivered() {}

    /// A partition stays here only for records that are held.
    default void holds(PartitionId partition) {}

    /// The pass has tried to hand over everything that a ring places elsewhere.
    default void settled() {}

    default void reclaimed(SpaceExchange.Reclaimed reclaimed) {}
  }

  private final Pass pass;
  private final Report report;
  private final SpaceExchange exchange;
  private final Map<PartitionId, Stuck> stuck;
  private final Set<String> comparing;
  private final NearerSources nearer;
  private final RestingPartitions resting;
  private final PassPlans plans;
  private final NodeWorkers nodeWorkers;
  private final InstantSource clock;

  private final Map<PartitionId, Integer> cleanWith = new ConcurrentHashMap<>();
  private final Set<RingDevice> unreached = ConcurrentHashMap.newKeySet();
  private final Set<String> leftToOthers = ConcurrentHashMap.newKeySet();
  private final Map<PartitionId, Set<DeviceId>> withoutRoom = new ConcurrentHashMap<>();

  /// By peer, the leaves that it lacks and a nearer source has.
  private final Multiset<RingDevice> availableNearer = ConcurrentHashMultiset.create();

  /// Whether copies that the ring needs have found no room or are left to others, and whether the
  /// local device had none.
  private volatile boolean lacksCopies;

  private volatile boolean lacksRoom;
  private @Nullable SortedMap<PartitionId, Digest> roots;
  private Instant rootsAt = Instant.EPOCH;

  DevicePass(
      Pass pass,
      Report report,
      SpaceExchange exchange,
      Shared shared,
      NodeWorkers nodeWorkers,
      InstantSource clock) {
    this.pass = pass;
    this.report = report;
    this.exchange = exchange;
    this.stuck = shared.stuck;
    this.comparing = shared.comparing;
    this.nearer = shared.nearer;
    this.resting = shared.resting;
    this.plans = shared.plans;
    this.nodeWorkers = nodeWorkers;
    this.clock = clock;
  }

  /// Does the whole pass.
  ///
  /// @param reclaim whether to look for tombstones past their time
  /// @return whether every peer was reached
  boolean run(boolean reclaim, Routine routine) throws LocalFault {
    Set<PartitionId> held = held(routine.look(pass.ring()));
    PassPlan plan = plans.of(pass.ring(), pass.self(), held);
    stuck.keySet().retainAll(held);
    giveAway(plan, step -> true);
    // Once all have settled, the previous rings go, which tell what copies are needed.
    boolean needsCopies = pass.full().needsCopies();
    settleIf(!needsCopies);
    SpaceExchange.Reclaim reclaimable = reclaim ? beginReclaim() : SpaceExchange.Reclaim.NOTHING;
    compare(plan, step -> true, open(routine, reclaim));
    settleIf(needsCopies && !lacksCopies);
    if (reclaim) {
      report.phase(Phase.RECLAIMING, 0);
      report.reclaimed(reclaimable.finish(resting.among(cleanAmong(held), pass, exchange)));
      reclaimable.finishAlone(resting.among(cleanButForLost(held), pass, exchange));
    }
    boolean ended = pass.isCurrent().getAsBoolean();
    if (ended && pass.isInRing() && routine.owesNote()) {
      // Of two primaries both must agree to a write: the other one knows what this one lacks.
      // But log-ins may ask this one alone, so it must show nothing that was replaced.
      // Only a pass that has asked every peer itself can give a device its vote.
      boolean whole =
          routine.equals(Routine.NONE)
              && unreached.isEmpty()
              && !lacksRoom
              && availableNearer.isEmpty()
              && (pass.ring().rows() <= 2
                  ? !pass.missing().hasOutdated()
                  : exchange.fetchMissing(pass));
      noteInTouch(whole);
      routine.noted();
    }
    return ended && unreached.isEmpty() && !lacksCopies;
  }

  private Set<PartitionId> held(KnownRoots look) throws LocalFault {
    return look.own().orElse(null) instanceof Roots.OfRecords own
        ? own.digests().keySet().stream().map(PartitionId::new).collect(Collectors.toSet())
        : new HashSet<>(roots().keySet());
  }

  private OpenPartitions open(Routine routine, boolean reclaim) throws LocalFault {
    // Handoffs may have taken long since the first look.
    KnownRoots look = routine.look(pass.ring());
    if (!reclaim) {
      return step -> Agreement.open(look, step);
    }
    // The local digests of a look may be older than a tombstone that is to be reclaimed. A peer
    // that had the same as these has had the tombstone, whenever that was.
    SortedMap<PartitionId, Digest> ours = roots();
    return step -> Agreement.open(ours, look, step);
  }

  private void settleIf(boolean isTime) {
    if (isTime && pass.isCurrent().getAsBoolean()) {
      report.settled();
    }
  }

  /// A device that has no room even for this note has still done its pass.
  private void noteInTouch(boolean whole) throws LocalFault {
    try {
      pass.progress().knowsAll(exchange.local().inTouch(whole));
    } catch (ReplicaFault e) {
      if (e.kind() != ReplicaFault.Kind.FULL) {
        throw new LocalFault(e);
      }
    }
  }

  /// Runs only the part of the pass that concerns some peers.
  ///
  /// @return labels of the peers that it left out, because another pass was comparing with them
  Set<String> runFor(Predicate<RingDevice> peers) throws LocalFault {
    PassPlan plan = plans.of(pass.ring(), pass.self(), roots().keySet());
    giveAway(plan, step -> step.primaries().stream().anyMatch(peers));
    compare(plan, step -> peers.test(step.peer()), PassStep.Compare::shared);
    return Set.copyOf(leftToOthers);
  }

  private void giveAway(PassPlan plan, Predicate<PassStep.GiveAway> which) throws LocalFault {
    List<PassStep.GiveAway> all = steps(plan, PassStep.GiveAway.class);
    report.handoffsFound(all.size());
    List<PassStep.GiveAway> steps = all.stream().filter(which).toList();
    report.phase(Phase.HANDOFFS, steps.size());
    nodeWorkers.handoffs().each(steps, this::giveAway);
  }

  private void giveAway(PassStep.GiveAway step) throws LocalFault {
    if (pass.isCurrent().getAsBoolean()) {
      PartitionId partition = step.partition();
      Digest root = roots().getOrDefault(partition, Digest.ZERO);
      Optional<Stuck> still =
          Optional.ofNullable(stuck.get(partition)).filter(one -> isStillStuck(one, root));
      SpaceExchange.Handover handover =
          still.isPresent() ? still.get().handover() : exchange.giveAway(pass, step);
      List<RingDevice> silent =
          step.primaries().stream().filter(primary -> !pass.mayAsk(primary)).toList();
      if (handover.waitsForSilentOnly() && !silent.isEmpty()) {
        Instant until = still.map(Stuck::until).orElseGet(this::inHalfOfTheReclaimAge);
        stuck.put(partition, new Stuck(pass.ring(), root, silent, handover, until));
        if (handover.held() == 0 && 2 * silent.size() <= step.primaries().size()) {
          report.delivered();
        }
      } else {
        stuck.remove(partition);
      }
      unreached.addAll(silent);
      report.gaveAway(handover);
      if (handover.onlyHolds()) {
        report.holds(partition);
      }
    }
    report.partitionsDone(1);
  }

  private Instant inHalfOfTheReclaimAge() {
    Instant now = clock.instant();
    return now.plus(Duration.between(pass.ages().heldBefore().toInstant(), now).dividedBy(2));
  }

  private boolean isStillStuck(Stuck before, Digest root) {
    return before.ring() == pass.ring()
        && clock.instant().isBefore(before.until())
        && before.root().equals(root)
        && before.silent().stream().noneMatch(pass::mayAsk);
  }

  private SpaceExchange.Reclaim beginReclaim() throws LocalFault {
    SpaceExchange.Reclaim reclaim = exchange.beginReclaim(pass);
    forgetRoots();
    return reclaim;
  }

  /// Tells which partitions of a step are not yet known to be equal.
  private interface OpenPartitions {
    List<PartitionId> of(PassStep.Compare step) throws LocalFault;
  }

  private void compare(PassPlan plan, Predicate<PassStep.Compare> which, OpenPartitions open)
      throws LocalFault {
    List<PassStep.Compare> steps =
        steps(plan, PassStep.Compare.class).stream().filter(which).toList();
    int partitions = steps.stream().mapToInt(step -> step.shared().size()).sum();
    report.phase(Phase.COMPARING, partitions);
    List<PassStep.Compare> left = new ArrayList<>();
    for (PassStep.Compare step : steps) {
      List<PartitionId> some = pass.mayAsk(step.peer()) ? open.of(step) : step.shared();
      if (!some.isEmpty()) {
        left.add(new PassStep.Compare(step.peer(), some));
      }
      noteEqual(Sets.difference(Set.copyOf(step.shared()), Set.copyOf(some)));
    }
    left.sort(Comparator.comparing(PassStep.Compare::peer, pass.nearestFirst()));
    nodeWorkers.comparisons().each(left, this::compare);
    steps.stream()
        .map(PassStep.Compare::peer)
        .filter(peer -> !unreached.contains(peer))
        .forEach(peer -> nearer.compared(peer, availableNearer.count(peer), clock.instant()));
  }

  private void noteEqual(Set<PartitionId> partitions) {
    if (pass.isCurrent().getAsBoolean()) {
      partitions.forEach(partition -> cleanWith.merge(partition, 1, Integer::sum));
    }
    report.partitionsDone(partitions.size());
  }

  private static <T> List<T> steps(PassPlan plan, Class<T> kind) {
    return plan.steps().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private void compare(PassStep.Compare step) throws LocalFault {
    RingDevice peer = step.peer();
    String label = PeerHealth.label(peer);
    if (!comparing.add(label)) {
      leftToOthers.add(label);
      unreached.add(peer);
      report.partitionsDone(step.shared().size());
      return;
    }
    try {
      compare(peer, step.shared());
    } finally {
      comparing.remove(label);
    }
  }

  /// Compares all partitions, until the peer stops answering.
  private void compare(RingDevice peer, List<PartitionId> shared) throws LocalFault {
    int done = 0;
    try {
      while (done < shared.size() && pass.mayAsk(peer)) {
        int to = Math.min(shared.size(), done + DigestTable.MAX_ENTRIES);
        comparePage(peer, shared.subList(done, to));
        done = to;
      }
    } catch (ReplicaFault e) {
      pass.failed(peer, e);
    }
    if (done < shared.size()) {
      unreached.add(peer);
      report.partitionsDone(shared.size() - done);
    }
  }

  /// Compares as many partitions as one request takes.
  private void comparePage(RingDevice peer, List<PartitionId> shared)
      throws ReplicaFault, LocalFault {
    SortedMap<PartitionId, Digest> known = roots();
    SortedMap<PartitionId, Digest> ours = new TreeMap<>();
    shared.forEach(partition -> ours.put(partition, known.getOrDefault(partition, Digest.ZERO)));
    Map<PartitionId, Digest> theirs = exchange.peer(peer).differing(pass.ring().partPower(), ours);
    if (!theirs.isEmpty() && hasNewerRing(peer)) {
      ringsDiffer(peer);
      lacksCopies = true;
      report.partitionsDone(shared.size());
      return;
    }
    List<PartitionId> ordered =
        theirs.isEmpty() ? shared : Refill.mostEndangeredFirst(pass, peer, shared);
    List<PartitionId> empty =
        ordered.stream().filter(partition -> Digest.ZERO.equals(theirs.get(partition))).toList();
    Set<PartitionId> dirty =
        exchange.refill(pass, peer, empty)
            ? exchange.peer(peer).differing(pass.ring().partPower(), ours).keySet()
            : theirs.keySet();
    for (PartitionId partition : ordered) {
      boolean isEmpty = known.getOrDefault(partition, Digest.ZERO).equals(Digest.ZERO);
      if (!pass.isCurrent().getAsBoolean()) {
        throw new ReplicaFault(ReplicaFault.Kind.STOPPED, "the ring has changed");
      }
      boolean clean =
          !dirty.contains(partition)
              || (isEmpty ? lookWhatIsMissing(peer, partition) : descend(peer, partition));
      if (clean) {
        cleanWith.merge(partition, 1, Integer::sum);
      }
      report.partitionsDone(1);
    }
  }

  /// Then the local device may have ceased to be a primary while it was cut off. What the peer
  /// lacks may have been deleted and forgotten since.
  private boolean hasNewerRing(RingDevice peer) throws ReplicaFault {
    return exchange.peer(peer).ringVersion(pass.progress().space()) > pass.ring().version();
  }

  /// Of a partition that is empty here, nothing can be sent.
  ///
  /// @return whether the peer has nothing either that counts
  private boolean lookWhatIsMissing(RingDevice peer, PartitionId partition)
      throws ReplicaFault, LocalFault {
    return pass.missing().isWanted()
        && compare(peer, Leaf.of(partition, pass.ring().partPower()).range());
  }

  /// @return whether both turned out to have the same
  private boolean descend(RingDevice peer, PartitionId partition) throws ReplicaFault, LocalFault {
    List<Leaf> leaves = differingTwice(peer, partition).orElse(null);
    if (leaves == null) {
      return ringsDiffer(peer);
    }
    if (!leaves.isEmpty() && hasNearerSource(peer, partition)) {
      availableNearer.add(peer, leaves.size());
      if (nearer.areAwaited(peer, clock.instant())) {
        lacksCopies = true;
        return false;
      }
    }
    boolean clean = true;
    for (HashRange range : ranges(leaves)) {
      clean &= compare(peer, range);
    }
    return clean;
  }

  private boolean hasNearerSource(RingDevice peer, PartitionId partition) throws LocalFault {
    for (RingDevice source : NearerSources.of(pass, peer, partition)) {
      try {
        if (differingTwice(source, partition).filter(List::isEmpty).isPresent()) {
          return true;
        }
      } catch (ReplicaFault e) {
        pass.failed(source, e);
      }
    }
    return false;
  }

  /// Only the leaves that differ twice: a write on its way has arrived by the second time.
  private Optional<List<Leaf>> differingTwice(RingDevice peer, PartitionId partition)
      throws ReplicaFault, LocalFault {
    Optional<List<Leaf>> first = differingLeaves(peer, partition);
    if (first.isEmpty() || first.get().isEmpty()) {
      return first;
    }
    Set<Leaf> before = Set.copyOf(first.get());
    int bits = first.get().getFirst().bits();
    // Leaves that were refined in between have other names.
    return differingLeaves(peer, partition)
        .map(
            second ->
                second.stream()
                    .filter(leaf -> leaf.bits() != bits || before.contains(leaf))
                    .toList());
  }

  /// @return in order; empty if the peer is no primary by its own ring
  private Optional<List<Leaf>> differingLeaves(RingDevice peer, PartitionId partition)
      throws ReplicaFault, LocalFault {
    LeafDigests ours = leaves(partition, FINEST_LEAF);
    LeafDigests theirs =
        exchange.peer(peer).leaves(pass.ring().partPower(), partition, ours.bits());
    if (!theirs.isPrimary()) {
      return Optional.empty();
    }
    if (theirs.bits() != ours.bits()) {
      ours = leaves(partition, theirs.bits());
    }
    if (theirs.bits() != ours.bits()) {
      throw new ReplicaFault(
          ReplicaFault.Kind.PROTOCOL,
          "leaves of " + theirs.bits() + " bits, where " + ours.bits() + " were asked for");
    }
    return Optional.of(ours.digests().differing(theirs.digests()));
  }

  private boolean compare(RingDevice peer, HashRange range) throws ReplicaFault, LocalFault {
    return switch (exchange.compare(pass, peer, range)) {
      case SAME -> true;
      case DIFFERED -> false;
      case PEER_FULL -> peerIsFull(peer, range.first());
      case LOCAL_FULL -> {
        lacksRoom = true;
        yield false;
      }
      case RINGS_DIFFER -> ringsDiffer(peer);
    };
  }

  /// The comparison goes on: the peer may take deletions, and make room by them.
  private boolean peerIsFull(RingDevice peer, ObjectHash hash) {
    Set<DeviceId> full =
        withoutRoom.computeIfAbsent(
            pass.ring().partition(hash), any -> ConcurrentHashMap.newKeySet());
    full.add(peer.id());
    if (!pass.full().mayCopyLater(hash, full.size())) {
      lacksCopies = true;
      pass.progress().awaitsRoom(PeerHealth.label(peer));
    }
    return false;
  }

  /// The peer has another ring and refuses data that it should have. For this pass it counts as
  /// away.
  private boolean ringsDiffer(RingDevice peer) {
    pass.progress().ringsDiffer(peer);
    unreached.add(peer);
    return false;
  }

  private LeafDigests leaves(PartitionId partition, int bits) throws LocalFault {
    return LocalFault.in(() -> exchange.local().leaves(pass.ring().partPower(), partition, bits));
  }

  /// Leaves in order as ranges; neighbours become one range.
  private static List<HashRange> ranges(List<Leaf> leaves) {
    List<HashRange> ranges = new ArrayList<>();
    Leaf before = null;
    for (Leaf leaf : leaves) {
      boolean next = before != null && leaf.prefix() == before.prefix() + 1;
      HashRange range = leaf.range();
      if (next) {
        range = new HashRange(ranges.removeLast().first(), range.last());
      }
      ranges.add(range);
      before = leaf;
    }
    return ranges;
  }

  /// Our root digests, which are not much older than now.
  private synchronized SortedMap<PartitionId, Digest> roots() throws LocalFault {
    Instant now = clock.instant();
    SortedMap<PartitionId, Digest> known = roots;
    boolean fresh = Math.abs(now.toEpochMilli() - rootsAt.toEpochMilli()) <= ROOTS_MILLIS_MAX;
    if (known == null || !fresh) {
      known = LocalFault.in(() -> exchange.local().roots(pass.ring().partPower()));
      roots = known;
      rootsAt = now;
    }
    return known;
  }

  private synchronized void forgetRoots() {
    roots = null;
  }

  /// The partitions that are equal on every other primary.
  private Set<PartitionId> cleanAmong(Set<PartitionId> held) {
    Ring ring = pass.ring();
    Set<PartitionId> clean = new HashSet<>();
    for (PartitionId partition : held) {
      int others = ring.primaries(partition).size() - 1;
      if (ring.isPrimary(partition, pass.self())
          && cleanWith.getOrDefault(partition, 0) == others) {
        clean.add(partition);
      }
    }
    return clean;
  }

  /// The partitions that are equal on all primaries, except those that were lost long ago. At least
  /// one other primary must have them.
  private Set<PartitionId> cleanButForLost(Set<PartitionId> held) {
    Ring ring = pass.ring();
    Set<PartitionId> clean = new HashSet<>();
    for (PartitionId partition : held) {
      List<RingDevice> primaries = ring.primaries(partition);
      int lost = (int) primaries.stream().filter(pass::isLost).count();
      int same = cleanWith.getOrDefault(partition, 0);
      if (ring.isPrimary(partition, pass.self())
          && lost > 0
          && same > 0
          && same + lost == primaries.size() - 1) {
        clean.add(partition);
      }
    }
    return clean;
  }
}
