package org.martlet.replicator.run;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.HashList;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.HandoffCopy;
import org.martlet.replicator.plan.HandoffDecision;
import org.martlet.replicator.plan.HandoffRule;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.plan.LeafComparison;
import org.martlet.replicator.plan.PassStep;
import org.martlet.replicator.plan.PrimaryReport;
import org.martlet.replicator.plan.PushContent;
import org.martlet.replicator.plan.RecordDifference;
import org.martlet.replicator.plan.RecordPage;

/// Sends objects of one storage policy from one local device to others. It pushes whole records to
/// devices that lack them or have older ones. Records that this device lacks are pushed by others.
///
/// - Bound: a page of records for each step that runs, and three batches of bodies.
/// - Threads: any that may block.
public final class ObjectExchange implements SpaceExchange {
  /// How many records are compared at a time.
  static final int PAGE = 1_000;

  /// Up to this many copies, a primary is asked about each one, instead of the range that they
  /// span.
  private static final int FEW = 4;

  /// If more bytes than that are missing here, it is left to others to send them.
  private static final long MOST_FETCHED = 64L << 20;

  private final ObjectReplica local;
  private final Function<RingDevice, ObjectReplica> peers;
  private final Executor senders;
  private final Pusher pusher;
  private final Orphans orphans;
  private final TombstoneReclaim tombstones;

  /// @param local the local device, used like any other
  /// @param peers finds a device; sends nothing yet
  public ObjectExchange(ObjectReplica local, Function<RingDevice, ObjectReplica> peers) {
    this(
        local,
        peers,
        PassWorkers.of(new Semaphore(TombstoneReclaim.DEVICES_AT_ONCE)),
        Thread::startVirtualThread);
  }

  /// @param purges runs the requests to the devices that forget a page of tombstones
  /// @param senders send batches while the next one is read; they block
  ObjectExchange(
      ObjectReplica local,
      Function<RingDevice, ObjectReplica> peers,
      PassWorkers purges,
      Executor senders) {
    this.tombstones = new TombstoneReclaim(local, peers, purges);
    this.local = local;
    this.peers = peers;
    this.senders = senders;
    this.pusher = new Pusher(local, senders);
    this.orphans = new Orphans(local, peers);
  }

  @Override
  public ObjectReplica local() {
    return local;
  }

  @Override
  public ObjectReplica peer(RingDevice device) {
    return peers.apply(device);
  }

  @Override
  public Comparison compare(Pass pass, RingDevice peer, HashRange range)
      throws ReplicaFault, LocalFault {
    return compare(pass, peer, RecordRange.of(range));
  }

  private Comparison compare(Pass pass, RingDevice peer, RecordRange range)
      throws ReplicaFault, LocalFault {
    ObjectReplica there = peer(peer);
    boolean same = true;
    boolean isFull = false;
    Optional<RecordRange> rest = Optional.of(range);
    while (rest.isPresent() && pass.isCurrent().getAsBoolean()) {
      RecordRange from = rest.get();
      RecordPage ours = LocalFault.in(() -> local.records(from, PAGE)).page();
      ObjectReplica.Listed theirs = there.records(from, PAGE);
      if (!theirs.isPrimary()) {
        return Comparison.RINGS_DIFFER;
      }
      LeafComparison found = compare(ours, theirs.page(), pass);
      same &= found.isClean();
      isFull |= push(pass, peer, found.pushes()).values().stream().anyMatch(Pusher.Pushed::isFull);
      pass.missing().add(peer, found.expected(), pass.nearestFirst());
      Set<RecordName> expected =
          found.expected().stream().map(RecordEntry::name).collect(Collectors.toSet());
      if (ours.entries().stream().map(RecordEntry::name).anyMatch(expected::contains)) {
        pass.missing().noteOutdated();
      }
      boolean allSent = ours.entries().isEmpty() && ours.covered().equals(from);
      if (allSent && !same && !pass.missing().isWanted()) {
        break;
      }
      rest = range.after(found.compared());
    }
    if (isFull) {
      return Comparison.PEER_FULL;
    }
    return same && rest.isEmpty() ? Comparison.SAME : Comparison.DIFFERED;
  }

  @Override
  public boolean refill(Pass pass, RingDevice peer, List<PartitionId> empty)
      throws ReplicaFault, LocalFault {
    return new Refill(pass, peer, this).run(empty);
  }

  /// Sends records to another primary.
  Map<RecordName, Pusher.Pushed> push(
      Pass pass, RingDevice peer, List<RecordDifference.Push> pushes)
      throws ReplicaFault, LocalFault {
    Map<RecordName, Pusher.Pushed> results = new HashMap<>();
    pusher.push(pass, peer.id(), peer(peer), orphans.screen(pass, pushes), results);
    orphans.forgetAmong(pass, results);
    return results;
  }

  private static LeafComparison compare(RecordPage ours, RecordPage theirs, Pass pass)
      throws ReplicaFault {
    try {
      return LeafComparison.of(ours, theirs, pass.lapsedBefore());
    } catch (IllegalArgumentException e) {
      throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, "a listing cannot be compared", e);
    }
  }

  /// Writes reach their devices one after the other. So many of the missing records have come by
  /// the end of the pass, and clocks need not tell which were on their way.
  @Override
  public boolean fetchMissing(Pass pass) throws LocalFault {
    for (Map.Entry<RingDevice, List<RecordEntry>> some : pass.missing().byPeer().entrySet()) {
      List<RecordDifference.Push> wanted = new ArrayList<>();
      for (RecordEntry theirs : some.getValue()) {
        if (orphans.mayFetch(pass, theirs)) {
          wanted.addAll(wanted(pass, theirs));
        }
      }
      if (!wanted.isEmpty() && !fetch(pass, some.getKey(), wanted)) {
        return false;
      }
    }
    return pass.missing().isWanted();
  }

  /// What a peer's own pass would push now because of one of its records.
  private List<RecordDifference.Push> wanted(Pass pass, RecordEntry theirs) throws LocalFault {
    RecordRange one = RecordRange.of(theirs.name());
    RecordPage ours = LocalFault.in(() -> local.records(one, 1)).page();
    RecordPage there = new RecordPage(one, List.of(theirs));
    return LeafComparison.of(there, ours, pass.lapsedBefore()).pushes();
  }

  /// @return whether everything has come
  private boolean fetch(Pass pass, RingDevice from, List<RecordDifference.Push> wanted) {
    if (bodySizes(wanted).filter(size -> size <= ObjectReplica.MAX_BATCHED_BODY).sum()
        > MOST_FETCHED) {
      return false;
    }
    Map<RecordName, Pusher.Pushed> results = new HashMap<>();
    try {
      // The peer is the source here, and the local device is where the records go.
      Pusher source = new Pusher(peer(from), senders);
      if (bodySizes(wanted).sum() > MOST_FETCHED) {
        // Those with coded bodies are complete without them.
        source.pushBatches(pass, local, wanted, results);
      } else {
        source.push(pass, local, wanted, results);
      }
    } catch (LocalFault e) {
      pass.failed(from, e.fault());
    } catch (ReplicaFault e) {
      // The local device is busy or full. It learns below that it does not have everything.
      return false;
    }
    return wanted.stream().allMatch(push -> hasCome(results.get(push.ours().name())));
  }

  private static LongStream bodySizes(List<RecordDifference.Push> pushes) {
    return pushes.stream()
        .filter(push -> push.content() == PushContent.STATE_AND_BODY)
        .mapToLong(push -> push.ours().clocks().data().size());
  }

  /// A device is whole without the records that have no body.
  private static boolean hasCome(Pusher.@Nullable Pushed pushed) {
    return pushed != null
        && (pushed.result().outcome() == MergeResult.Outcome.MERGED
            || pushed.result().outcome() == MergeResult.Outcome.BODY_MISSING
            || pushed.result().outcome() == MergeResult.Outcome.BODY_GONE);
  }

  @Override
  public Handover giveAway(Pass pass, PassStep.GiveAway step) throws LocalFault {
    Handover total = Handover.NOTHING;
    RecordRange range = RecordRange.of(Leaf.of(step.partition(), pass.ring().partPower()).range());
    Optional<RecordRange> rest = Optional.of(range);
    while (rest.isPresent()) {
      if (!pass.isCurrent().getAsBoolean()) {
        return total.plus(new Handover(0, 1, 0, 0));
      }
      RecordRange from = rest.get();
      RecordPage page = LocalFault.in(() -> local.records(from, PAGE)).page();
      total = total.plus(giveAway(pass, step.primaries(), page));
      rest = range.after(page.covered());
    }
    return total;
  }

  /// Hands over single records of the local device that belong elsewhere.
  ///
  /// @param names of one partition
  /// @return the finished records: handed over, or no longer here
  List<RecordName> giveAway(Pass pass, List<RecordName> names) throws LocalFault {
    List<RecordEntry> copies = new ArrayList<>();
    for (RecordName name : new TreeSet<>(names)) {
      RecordRange one = RecordRange.of(name);
      copies.addAll(LocalFault.in(() -> local.records(one, 1)).page().entries());
    }
    List<RecordName> done = new ArrayList<>(names);
    for (int from = 0; from < copies.size(); from += PAGE) {
      List<RecordEntry> some = copies.subList(from, Math.min(copies.size(), from + PAGE));
      HandoffRound round = new HandoffRound(pass, primariesOf(pass, some), some);
      round.run();
      done.removeAll(round.staying());
    }
    return done;
  }

  private static List<RingDevice> primariesOf(Pass pass, List<RecordEntry> some) {
    return pass.ring().primaries(pass.ring().partition(some.getFirst().hash()));
  }

  private Handover giveAway(Pass pass, List<RingDevice> primaries, RecordPage page)
      throws LocalFault {
    if (page.entries().isEmpty()) {
      return Handover.NOTHING;
    }
    return new HandoffRound(pass, primaries, page.entries()).run();
  }

  @Override
  public Reclaim beginReclaim(Pass pass) throws LocalFault {
    return tombstones.begin(pass);
  }

  @Override
  public boolean hasMoreToReclaim() {
    return tombstones.hasMore();
  }

  /// Pushes single records of the local device, a primary of theirs, to the other primaries.
  ///
  /// @return whether all other primaries now have it, or something newer
  boolean bringToOthers(Pass pass, RecordName name) throws LocalFault {
    boolean all = true;
    RecordRange one = RecordRange.of(name);
    PartitionId partition = pass.ring().partition(name.hash());
    for (RingDevice primary : pass.ring().primaries(partition)) {
      if (primary.id().equals(pass.self())) {
        continue;
      }
      all &= pass.mayAsk(primary) && bring(pass, primary, one);
    }
    return all;
  }

  private boolean bring(Pass pass, RingDevice primary, RecordRange one) throws LocalFault {
    try {
      return switch (compare(pass, primary, one)) {
        // Passes bring it when there is room.
        case SAME, DIFFERED, PEER_FULL, LOCAL_FULL -> true;
        case RINGS_DIFFER -> {
          pass.progress().ringsDiffer(primary);
          yield false;
        }
      };
    } catch (ReplicaFault e) {
      pass.failed(primary, e);
      return false;
    }
  }

  /// One page of handoff copies: asks all primaries, pushes, and forgets what all of them have.
  private final class HandoffRound {
    private final Pass pass;
    private final List<RingDevice> primaries;
    private final List<RecordEntry> copies;
    private final HandoffRule rule;
    private final Map<DeviceId, Map<RecordName, PrimaryReport>> reports = new HashMap<>();

    /// The sequences that the copies have by now.
    private final Map<RecordName, Long> sequences = new HashMap<>();

    private final Set<RecordName> staying = new HashSet<>();

    /// The primaries that had no room for a copy.
    private final SetMultimap<RecordName, RingDevice> full = HashMultimap.create();

    private final NewerTombstones deletions;

    HandoffRound(Pass pass, List<RingDevice> primaries, List<RecordEntry> copies) {
      this.deletions = new NewerTombstones(copies);
      this.pass = pass;
      this.primaries = primaries;
      this.copies = copies;
      this.rule =
          new HandoffRule(pass.ring(), pass.self(), pass.ages().heldBefore(), pass.movedByRing());
      copies.forEach(copy -> sequences.put(copy.name(), copy.sequence()));
    }

    Handover run() throws LocalFault {
      for (RingDevice primary : primaries) {
        reports.put(primary.id(), ask(primary));
      }
      push();
      List<ForgetItem> drops = new ArrayList<>();
      List<ForgetItem> unknown = new ArrayList<>();
      long aside = 0;
      long silent = 0;
      List<RecordEntry> crowdedOut = new ArrayList<>();
      for (RecordEntry copy : copies) {
        switch (decide(copy)) {
          case HandoffDecision.Drop drop -> drops.add(new ForgetItem(drop.name(), drop.sequence()));
          case HandoffDecision.Hold hold ->
              unknown.add(new ForgetItem(copy.name(), copy.sequence()));
          case HandoffDecision.SetAside orphan -> aside++;
          case HandoffDecision.Push push -> {
            if (mayWaitForRoom(push)) {
              crowdedOut.add(copy);
            } else {
              staying.add(copy.name());
            }
          }
          case HandoffDecision.Wait wait -> {
            staying.add(copy.name());
            silent += isForSilentOnly(wait) ? 1 : 0;
          }
          case HandoffDecision.ListAgain again -> staying.add(copy.name());
          case HandoffDecision.BelongsHere here -> {}
        }
      }
      long parked = pass.full().isLeaving() ? 0 : crowdedOut.size();
      if (pass.full().isLeaving()) {
        drops.addAll(giveToStandIns(crowdedOut));
      }
      // They are never pushed, so only the device itself can find the orphans among them.
      Set<RecordName> held = new HashSet<>();
      forget(local, ObjectReplica.Reason.IF_BODY_GONE, unknown, held);
      if (pass.isCurrent().getAsBoolean()) {
        forget(local, ObjectReplica.Reason.DROPPED, drops, staying);
      } else {
        drops.forEach(drop -> staying.add(drop.name()));
      }
      takeTombstones();
      long kept = staying.size() + parked;
      return new Handover(
          copies.size() - kept - held.size() - aside, kept, silent, held.size(), parked);
    }

    private void takeTombstones() {
      ListMultimap<RingDevice, RecordDifference.Push> wanted = deletions.of(staying);
      for (RingDevice primary : wanted.keySet()) {
        try {
          // The primary is the source here.
          new Pusher(peer(primary), senders)
              .pushBatches(pass, local.asStandIn(), wanted.get(primary), new HashMap<>());
        } catch (LocalFault ofTheSource) {
          pass.failed(primary, ofTheSource.fault());
        } catch (ReplicaFault busyHere) {
          // The copies stay, so a later pass tries again.
          return;
        }
      }
    }

    /// Whether all primaries have a copy but for full ones, and that is enough for now.
    private boolean mayWaitForRoom(HandoffDecision.Push push) {
      RecordName name = push.copy().name();
      Set<RingDevice> lacking = full.get(name);
      if (lacking.size() < push.to().size()
          || !primaries.stream().allMatch(one -> hasReported(one, name))) {
        return false;
      }
      boolean mayWait = pass.full().mayWait(name.hash(), lacking);
      if (!mayWait) {
        awaitRoom(name);
      }
      return mayWait;
    }

    private boolean hasReported(RingDevice primary, RecordName name) {
      PrimaryReport report = reports.getOrDefault(primary.id(), Map.of()).get(name);
      return report != null && !(report instanceof PrimaryReport.NotPrimary);
    }

    private void awaitRoom(RecordName name) {
      full.get(name).forEach(device -> pass.progress().awaitsRoom(PeerHealth.label(device)));
    }

    /// Other handoffs keep the copies of a device that leaves, until their primaries have room.
    ///
    /// @return those that one of them has taken; the others stay
    private List<ForgetItem> giveToStandIns(List<RecordEntry> some) throws LocalFault {
      List<ForgetItem> taken = new ArrayList<>();
      List<RecordEntry> left = new ArrayList<>(some);
      for (RingDevice standIn : pass.full().standIns(copies.getFirst().hash())) {
        Map<RecordName, Pusher.Pushed> results = offer(standIn, left);
        results.values().removeIf(one -> one.result().outcome() != MergeResult.Outcome.MERGED);
        results.forEach(
            (name, one) -> taken.add(new ForgetItem(name, sequences.getOrDefault(name, -1L))));
        left.removeIf(copy -> results.containsKey(copy.name()));
      }
      for (RecordEntry copy : left) {
        staying.add(copy.name());
        awaitRoom(copy.name());
      }
      return taken;
    }

    private Map<RecordName, Pusher.Pushed> offer(RingDevice standIn, List<RecordEntry> some)
        throws LocalFault {
      Map<RecordName, Pusher.Pushed> results = new HashMap<>();
      List<RecordDifference.Push> pushes =
          some.stream()
              .map(copy -> new RecordDifference.Push(copy, PushContent.toNothing(copy.clocks())))
              .toList();
      try {
        if (pass.mayAsk(standIn)) {
          pusher.push(pass, standIn.id(), peer(standIn).asStandIn(), pushes, results);
        }
      } catch (ReplicaFault e) {
        pass.failed(standIn, e);
      }
      return results;
    }

    private boolean isForSilentOnly(HandoffDecision.Wait wait) {
      return wait.reasons().stream()
          .allMatch(
              reason ->
                  reason instanceof HandoffDecision.Reason.NoReport silent
                      && isSilent(silent.primary()));
    }

    private boolean isSilent(DeviceId primary) {
      return primaries.stream().anyMatch(p -> p.id().equals(primary) && !pass.mayAsk(p));
    }

    /// The copies that stay for another attempt.
    Set<RecordName> staying() {
      return staying;
    }

    private HandoffDecision decide(RecordEntry copy) {
      Map<DeviceId, PrimaryReport> latest = new HashMap<>();
      reports.forEach(
          (primary, byName) -> {
            PrimaryReport report = byName.get(copy.name());
            if (report != null) {
              latest.put(primary, report);
            }
          });
      OptionalLong now = OptionalLong.of(sequences.getOrDefault(copy.name(), -1L));
      return rule.decide(new HandoffCopy(copy, now, false), latest);
    }

    /// What a primary reports about the copies; empty if it does not answer.
    private Map<RecordName, PrimaryReport> ask(RingDevice primary) {
      Map<RecordName, PrimaryReport> answers = new HashMap<>();
      if (!pass.mayAsk(primary)) {
        return answers;
      }
      try {
        if (copies.size() <= FEW) {
          for (RecordEntry copy : copies) {
            RecordRange one = RecordRange.of(copy.name());
            ask(primary, one, List.of(copy), answers);
          }
        } else {
          RecordName behind = copies.getLast().name().next().orElse(null);
          RecordRange span = new RecordRange(copies.getFirst().name(), behind);
          ask(primary, span, copies, answers);
        }
      } catch (ReplicaFault e) {
        pass.failed(primary, e);
      }
      return answers;
    }

    private void ask(
        RingDevice primary,
        RecordRange span,
        List<RecordEntry> some,
        Map<RecordName, PrimaryReport> answers)
        throws ReplicaFault {
      Optional<RecordRange> rest = Optional.of(span);
      while (rest.isPresent()) {
        RecordRange from = rest.get();
        ObjectReplica.Listed theirs = peer(primary).records(from, PAGE);
        if (!theirs.isPrimary()) {
          pass.progress().ringsDiffer(primary);
          some.forEach(c -> answers.put(c.name(), new PrimaryReport.NotPrimary()));
          return;
        }
        deletions.note(primary, theirs.page().entries());
        RecordPage left =
            new RecordPage(from, some.stream().filter(c -> from.contains(c.name())).toList());
        try {
          answers.putAll(PrimaryReport.ofListing(left, theirs.page()));
        } catch (IllegalArgumentException e) {
          throw new ReplicaFault(ReplicaFault.Kind.PROTOCOL, "not the listing asked for", e);
        }
        rest = from.after(theirs.page().covered());
      }
    }

    private void push() throws LocalFault {
      Map<DeviceId, List<RecordDifference.Push>> byPrimary = new HashMap<>();
      for (RecordEntry copy : copies) {
        if (decide(copy) instanceof HandoffDecision.Push push) {
          push.to()
              .forEach(
                  (primary, content) ->
                      byPrimary
                          .computeIfAbsent(primary, id -> new ArrayList<>())
                          .add(new RecordDifference.Push(copy, content)));
        }
      }
      for (RingDevice primary : primaries) {
        List<RecordDifference.Push> pushes = byPrimary.getOrDefault(primary.id(), List.of());
        if (!pushes.isEmpty() && pass.mayAsk(primary)) {
          push(primary, pushes);
        }
      }
    }

    private void push(RingDevice primary, List<RecordDifference.Push> pushes) throws LocalFault {
      Map<RecordName, Pusher.Pushed> results = new HashMap<>();
      try {
        pusher.push(pass, primary.id(), peer(primary), orphans.screen(pass, pushes), results);
      } catch (ReplicaFault e) {
        pass.failed(primary, e);
      }
      Map<RecordName, PrimaryReport> answers = reports.getOrDefault(primary.id(), new HashMap<>());
      results.forEach((name, pushed) -> take(primary, name, pushed, answers));
      orphans.forgetAmong(pass, results);
    }

    private void take(
        RingDevice primary,
        RecordName name,
        Pusher.Pushed pushed,
        Map<RecordName, PrimaryReport> answers) {
      sequences.put(name, pushed.sequence());
      switch (pushed.result().outcome()) {
        case MERGED -> {
          if (pushed.result().now() != null) {
            answers.put(name, new PrimaryReport.Merged(pushed.sequence(), pushed.result().now()));
          }
        }
        case NOT_PRIMARY -> {
          pass.progress().ringsDiffer(primary);
          answers.put(name, new PrimaryReport.NotPrimary());
        }
        case BODY_MISSING, BODY_GONE -> answers.put(name, new PrimaryReport.BodyMissing());
        case BODY_NEEDED, TRY_LATER, REFUSED, BODY_AWAY -> {}
        case FULL -> full.put(name, primary);
      }
    }
  }

  /// Asks the local device to forget records.
  ///
  /// @param staying receives those that stay
  private static void forget(
      ObjectReplica local,
      ObjectReplica.Reason reason,
      List<ForgetItem> items,
      Set<RecordName> staying)
      throws LocalFault {
    for (int from = 0; from < items.size(); from += HashList.MAX_ENTRIES) {
      List<ForgetItem> some =
          items.subList(from, Math.min(items.size(), from + HashList.MAX_ENTRIES));
      List<ForgetItem.Outcome> outcomes = LocalFault.in(() -> local.forget(reason, some));
      for (int i = 0; i < some.size(); i++) {
        switch (outcomes.get(i)) {
          case FORGOTTEN, GONE -> {}
          case CHANGED, LISTING_DUE, TRY_LATER -> staying.add(some.get(i).name());
        }
      }
    }
  }
}
