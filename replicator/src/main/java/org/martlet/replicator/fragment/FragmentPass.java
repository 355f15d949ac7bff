package org.martlet.replicator.fragment;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.fragment.FragmentLists;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.run.KnownRoots;
import org.martlet.replicator.run.PeerHealth;
import org.martlet.replicator.run.Progress;
import org.martlet.replicator.run.ReplicationStatus.Phase;
import org.martlet.replicator.run.Routine;
import org.martlet.replicator.run.SpaceExchange;

/// One pass of a device over one body ring: it surveys, gets what it lacks, and hands over what
/// belongs elsewhere.
///
/// Long work is cut off and continued by the next pass. Its survey renews the counts, and finds the
/// bodies that a further failure has made urgent.
///
/// - Threads: one runs it; transfers run on the node's workers.
final class FragmentPass {
  /// Work may last this many times as long as the survey before it, and at least the interval.
  private static final int WORK_PER_SURVEY = 10;

  enum End {
    /// Everything was in its place.
    QUIET,
    /// Fragments were moved, so the counts are out of date.
    WORKED,
    /// Work remains that cannot be done now, or a primary was not reached.
    HINDERED,
    /// Work remains, and the time was up.
    CUT
  }

  private final Site site;
  private final Peers peers;
  private final Mender mender;
  private final Handover handover;
  private final Progress progress;
  private final AtomicLong moved = new AtomicLong();
  private final AtomicLong unmended = new AtomicLong();
  private long kept;

  /// The fragments that the local device lacks, if it is full.
  private long withoutRoom;

  private volatile boolean postponed;
  private volatile boolean cut;
  private boolean collected;
  private boolean hasStrays;

  FragmentPass(Site site, Ring ring, boolean ringIsNew) {
    this.site = site;
    this.peers = new Peers(site, ring);
    this.mender = new Mender(site, peers, ringIsNew);
    this.handover = new Handover(site, peers);
    this.progress = site.progress();
  }

  /// Whether the pass has fetched all that the device can still expect from earlier rings.
  boolean hasCollected() {
    return collected;
  }

  /// Whether the next pass must ask all devices.
  boolean expectsStrays() {
    return hasStrays || !collected;
  }

  /// @param everywhere see [Survey#run]
  End run(boolean everywhere, Routine routine) throws LocalFault {
    Instant began = site.now();
    progress.begin(peers.ring());
    KnownRoots look = routine.look(peers.ring());
    List<FragmentDigest> misplaced =
        held(look).stream()
            .filter(held -> !peers.belongsHere(peers.homes(held.partition()), held.index()))
            .toList();
    progress.handoffsFound(misplaced.size());
    Survey.Result survey = new Survey(site, peers).run(everywhere, look);
    hasStrays = survey.hasStrays();
    site.tally()
        .surveyed(
            survey,
            survey.primaries().stream()
                .filter(primary -> !peers.wasReached(primary))
                .map(PeerHealth::label)
                .sorted()
                .toList(),
            peers.shareReached(),
            misplaced.stream().mapToLong(FragmentDigest::count).sum());
    if (peers.isInRing() && routine.owesNote()) {
      noteInTouch(routine);
    }
    Duration time =
        Comparators.max(
            site.node().interval(),
            Duration.between(began, site.now()).multipliedBy(WORK_PER_SURVEY));
    try {
      fill(survey.gaps(), new Turn(time));
      collected = !cut && !postponed;
      site.tally().filled(collected && unmended.get() == 0);
    } catch (LocalFault e) {
      if (e.fault().kind() != ReplicaFault.Kind.FULL) {
        throw e;
      }
      // Those who have its fragments keep the ring from settling, unless they may keep them.
      collected = true;
      hasStrays = true;
      withoutRoom = survey.lacking();
      site.tally().filled(false);
    } finally {
      // A device that is too full for its own fragments must still get rid of others.
      giveAway(misplaced, new Turn(time));
    }
    return end(survey);
  }

  private List<FragmentDigest> held(KnownRoots look) throws LocalFault {
    Optional<List<FragmentDigest>> known = KnownDigests.in(look.own());
    return known.isPresent()
        ? known.get()
        : peers.askLocal(local -> local.digests(site.policy(), peers.ring().partPower()));
  }

  /// A device that was away too long is refused its mark. Its fragments cannot be out of date.
  private void noteInTouch(Routine routine) {
    try {
      site.device().inTouch().note();
      routine.noted();
    } catch (ReplicaFault e) {
      progress.failedLocally(new LocalFault(e));
    }
  }

  private End end(Survey.Result survey) {
    boolean whole =
        collected && unmended.get() == 0 && survey.primaries().stream().allMatch(peers::wasReached);
    if (collected) {
      progress.settled();
    }
    progress.end(whole);
    if (cut) {
      return End.CUT;
    }
    site.tally().remaining(unmended.get() + kept + withoutRoom);
    if (!whole || kept + withoutRoom > 0) {
      return End.HINDERED;
    }
    if (moved.get() > 0) {
      return End.WORKED;
    }
    return End.QUIET;
  }

  /// The time for one kind of work. It begins at the first success, so that work which always fails
  /// cannot keep the rest from being reached.
  private final class Turn {
    private Duration time;
    private @Nullable Instant began;

    Turn(Duration time) {
      this.time = time;
    }

    /// Every pass has to find its work anew, and must not spend most of its time on that.
    synchronized void searchedFor(Duration search) {
      if (began == null) {
        time = Comparators.max(time, search.multipliedBy(WORK_PER_SURVEY));
      }
    }

    synchronized void succeeded() {
      moved.incrementAndGet();
      site.tally().advance();
      if (began == null) {
        began = site.now();
      }
    }

    /// Asked before a piece of work.
    synchronized boolean goesOn() {
      if (began != null && site.hasPassed(time, began)) {
        cut = true;
        return false;
      }
      return true;
    }
  }

  private void fill(List<Survey.Gap> gaps, Turn turn) throws LocalFault {
    progress.phase(Phase.REPAIRING, gaps.size());
    if (!gaps.isEmpty()) {
      // Only so many devices of a node have a window in memory.
      site.node().workers().catchUps().each(List.of(gaps), all -> new Filler(all, turn).run());
    }
  }

  /// Mends the bodies of gaps, those with the fewest fragments first. Others may have given a body
  /// more fragments since the survey, so the last gap of a partition takes all that remain.
  private final class Filler implements Backlog.Taker {
    private final SortedMap<Integer, List<Survey.Gap>> byLeft = new TreeMap<>();
    private final Map<PartitionId, Integer> lastOf = new HashMap<>();
    private final PageMender pages = new PageMender(mender);
    private final Instant began = site.now();
    private final Turn turn;

    Filler(List<Survey.Gap> gaps, Turn turn) {
      this.turn = turn;
      for (Survey.Gap gap : gaps) {
        byLeft.computeIfAbsent(gap.left(), any -> new ArrayList<>()).add(gap);
        lastOf.merge(gap.partition(), gap.left(), Math::max);
      }
    }

    void run() throws LocalFault {
      for (List<Survey.Gap> gaps : byLeft.values()) {
        new Backlog(site, peers, this).run(gaps);
      }
    }

    private boolean isLast(Survey.Gap gap) {
      return lastOf.getOrDefault(gap.partition(), 0) == gap.left();
    }

    @Override
    public boolean goesOn() {
      return turn.goesOn();
    }

    @Override
    public boolean isDue(Survey.Gap gap, Spread spread) {
      return spread.canFill(gap.own()) && (isLast(gap) || spread.left() <= gap.left());
    }

    @Override
    public void mend(List<Lack> window) throws LocalFault {
      turn.searchedFor(Duration.between(began, site.now()));
      site.node().workers().transfers().each(Pages.of(window), this::mendPage);
    }

    private void mendPage(List<Lack> page) throws LocalFault {
      List<Lack> rest = turn.goesOn() ? pages.mend(page, this::note) : List.of();
      for (Lack lack : rest) {
        if (turn.goesOn()) {
          note(lack, mender.mend(lack.name().body(), lack.gap().own(), lack.spread()));
        }
      }
    }

    private void note(Lack lack, Mender.Outcome outcome) {
      switch (outcome) {
        case MENDED -> turn.succeeded();
        case NEEDLESS, PENDING -> {}
        case POSTPONED, FAILED -> unmended.addAndGet(isLast(lack.gap()) ? 1 : 0);
      }
      if (outcome == Mender.Outcome.POSTPONED) {
        postponed = true;
      }
    }
  }

  private void giveAway(List<FragmentDigest> misplaced, Turn turn) throws LocalFault {
    progress.phase(Phase.HANDOFFS, misplaced.size());
    for (FragmentDigest held : misplaced) {
      long staying = giveAway(held, turn);
      kept += staying;
      progress.gaveAway(
          staying > 0 && handover.isParked(held.partition(), held.index())
              ? SpaceExchange.Handover.parked(staying)
              : new SpaceExchange.Handover(0, staying, 0));
      progress.partitionsDone(1);
    }
  }

  /// @return how many fragments stay
  private long giveAway(FragmentDigest held, Turn turn) throws LocalFault {
    HashRange range = Leaf.of(held.partition(), peers.ring().partPower()).range();
    AtomicLong gone = new AtomicLong();
    long listed = 0;
    Optional<FragmentName> next = Optional.empty();
    while (handover.isPossible(held.partition(), held.index()) && turn.goesOn()) {
      Optional<FragmentName> after = next;
      List<ListedFragment> page =
          peers.askLocal(local -> local.list(site.policy(), range, after, FragmentLists.MAX_ITEMS));
      List<FragmentName> names =
          page.stream()
              .map(ListedFragment::name)
              .filter(name -> name.index() == held.index())
              .toList();
      listed += names.size();
      site.node()
          .workers()
          .handoffs()
          .each(
              names,
              name -> {
                if (turn.goesOn() && handover.give(name)) {
                  gone.incrementAndGet();
                  turn.succeeded();
                }
              });
      if (page.size() < FragmentLists.MAX_ITEMS) {
        return listed - gone.get();
      }
      next = Optional.of(page.getLast().name());
    }
    return Math.max(1, held.count() - gone.get());
  }
}
