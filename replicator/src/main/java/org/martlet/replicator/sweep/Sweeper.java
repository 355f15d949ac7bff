package org.martlet.replicator.sweep;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.martlet.common.device.Probations;
import org.martlet.common.fragment.BodyReferences;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.replicator.sweep.Source.Page;

/// Removes the fragments that no record names, for all devices of one node.
///
/// It asks about pages of suspects, remembers the fingerprints of the denials, and asks about the
/// same pages again after `grace`. What gets the same denial is garbage. Nothing of this is stored:
/// after a restart, both rounds begin again. A [Walk] spares what it finds for some days.
///
/// - Bound: [#SUSPECTS_AT_ONCE] suspects and a page, and [#MAX_WAITING] fingerprints.
/// - Threads: [#step] one at a time, and it blocks; the others any.
public final class Sweeper {
  /// The pages of many devices share the requests of a round.
  private static final int SUSPECTS_AT_ONCE = 8 * Source.PAGE;

  private static final int MAX_WAITING = 1_000_000;
  private static final int MAX_WAITING_PAGES = 20_000;

  /// @param removed notes and local fragments that were garbage, since the start
  /// @param left suspects that wait for their second round, or could not be decided or removed
  /// @param failing how many sources on local devices have failed at their last use, and how many
  ///     reasons there are for which bodies wait for silent devices
  public record Figures(long removed, long left, long failing, Optional<String> lastError) {}

  /// A page between its two rounds.
  ///
  /// @param denials sorted fingerprints
  /// @param since the end of the first round
  @SuppressWarnings("ArrayRecordComponent") // eight bytes for each body; never compared
  private record Waiting(Cursor cursor, Source.Bookmark page, long[] denials, long since) {
    boolean isConfirmedBy(Finding second) {
      return second instanceof Finding.Denied denied
          && Arrays.binarySearch(denials, denied.fingerprint()) >= 0;
    }
  }

  private interface LocalWork {
    void run() throws ReplicaFault;
  }

  private final InstantSource clock;
  private final LongSupplier nanos;
  private final RandomGenerator random;
  private final SweepPace pace;
  private final Inquiry inquiry;
  private final Drops drops;
  private final SweptCluster cluster;
  private final Map<Integer, RestCheck> rests = new ConcurrentHashMap<>();
  private final List<Cursor> cursors = new CopyOnWriteArrayList<>();
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long waitingBodies;
  private long removed;
  private Optional<String> lastError = Optional.empty();
  private volatile Figures figures = new Figures(0, 0, 0, Optional.empty());

  /// @param nanos a monotonic clock, which measures `grace`
  /// @param executor runs the requests to different devices
  public Sweeper(
      SweptCluster cluster,
      InstantSource clock,
      LongSupplier nanos,
      RandomGenerator random,
      Executor executor) {
    this.cluster = cluster;
    this.clock = clock;
    this.nanos = nanos;
    this.random = random;
    this.pace = new SweepPace(cluster.times());
    this.inquiry = new Inquiry(cluster, new Batches(executor, nanos, pace.retry()), clock, nanos);
    this.drops = new Drops(cluster, new Batches(executor, nanos, pace.retry()));
  }

  /// Begins to sweep for a local device.
  ///
  /// @param policies in which it may have fragments
  /// @return ends that
  public synchronized Runnable add(
      BodyReferences references,
      DeviceFragments fragments,
      ScanNotes scans,
      Probations probations,
      List<Integer> policies) {
    List<Source> sources = new ArrayList<>(new Notes(references, drops, pace, clock).sources());
    for (int policy : policies) {
      rests.computeIfAbsent(policy, any -> new RestCheck(cluster, policy, clock, nanos));
      sources.add(
          new Walk(
              fragments,
              scans,
              probations,
              policy,
              pace,
              clock,
              new ObjectHash(random.nextLong(), 0)));
    }
    List<Cursor> added =
        sources.stream().map(source -> new Cursor(source, pace, nanos.getAsLong())).toList();
    cursors.addAll(added);
    return () -> cursors.removeAll(added);
  }

  /// Does some of the work that is due.
  ///
  /// @return the pause until the next step, at most [#interval]
  public Duration step() {
    rests.values().forEach(RestCheck::runIfDue);
    secondRound();
    cursors.forEach(Cursor::endLapIfOver);
    if (hasRoom()) {
      firstRound();
      cursors.forEach(Cursor::endLapIfOver);
    }
    List<String> holdUps =
        Stream.concat(rests.values().stream().map(RestCheck::holdUp), Stream.of(inquiry.holdUp()))
            .flatMap(Optional::stream)
            .toList();
    figures =
        new Figures(
            removed,
            waitingBodies + cursors.stream().mapToLong(Cursor::open).sum(),
            cursors.stream().filter(Cursor::isFailing).count() + holdUps.size(),
            holdUps.stream().findFirst().or(() -> lastError));
    long now = nanos.getAsLong();
    long pause = untilSecondRound();
    if (hasRoom()) {
      pause = cursors.stream().mapToLong(cursor -> cursor.dueIn(now)).reduce(pause, Math::min);
    }
    return Duration.ofNanos(Math.clamp(pause, 0, interval().toNanos()));
  }

  public Duration interval() {
    return pace.tick();
  }

  public Figures figures() {
    return figures;
  }

  private boolean hasRoom() {
    return waitingBodies < MAX_WAITING && waiting.size() < MAX_WAITING_PAGES;
  }

  private long untilSecondRound() {
    return waiting.isEmpty()
        ? Long.MAX_VALUE
        : pace.times().grace().toNanos() - (nanos.getAsLong() - waiting.getFirst().since());
  }

  private void firstRound() {
    long now = nanos.getAsLong();
    Map<Cursor, Page> pages = new LinkedHashMap<>();
    List<Cursor> due =
        cursors.stream()
            .filter(cursor -> cursor.dueIn(now) <= 0)
            .sorted(Comparator.comparingLong(cursor -> cursor.dueIn(now)))
            .toList();
    int suspects = 0;
    for (Cursor cursor : due) {
      if (suspects < SUSPECTS_AT_ONCE
          && attempt(cursor, () -> pages.put(cursor, cursor.source().next()))) {
        suspects += Objects.requireNonNull(pages.get(cursor)).suspects().size();
      }
    }
    Function<Suspect, Finding> found =
        inquiry.about(pages.values().stream().flatMap(page -> page.suspects().stream()).toList());
    long ended = nanos.getAsLong();
    pages.forEach((cursor, page) -> remember(cursor, page, found, ended));
  }

  private void remember(Cursor cursor, Page page, Function<Suspect, Finding> found, long now) {

    List<Suspect> named =
        page.suspects().stream().filter(each -> found.apply(each) == Finding.Kept.NAMED).toList();
    int doubts = (int) page.suspects().stream().map(found).filter(Finding::isUndecided).count();
    cursor.read(page, named.size() + doubts, now);
    cursor.leftOpen(page.bookmark(), doubts);
    Set<Suspect> spared = new HashSet<>();
    if (!attempt(cursor, () -> spared.addAll(cursor.source().spared(absent(page, found))))) {
      spared.addAll(page.suspects());
      cursor.source().leftOpen(page.bookmark());
    }
    long[] denials =
        page.suspects().stream()
            .filter(each -> !spared.contains(each))
            .map(found)
            .filter(Finding.Denied.class::isInstance)
            .map(Finding.Denied.class::cast)
            .mapToLong(Finding.Denied::fingerprint)
            .sorted()
            .toArray();
    if (denials.length > 0) {
      waiting.add(new Waiting(cursor, page.bookmark(), denials, now));
      waitingBodies += denials.length;
      cursor.pageWaits();
    }
    if (!named.isEmpty()) {
      attempt(cursor, () -> cursor.source().named(named));
    }
  }

  /// The suspects that all deny, and whose end nobody has seen.
  private static List<Suspect> absent(Page page, Function<Suspect, Finding> found) {
    return page.suspects().stream()
        .filter(each -> found.apply(each) instanceof Finding.Denied how && !how.wasReplaced())
        .toList();
  }

  private void secondRound() {
    Map<Waiting, List<Suspect>> pages = new LinkedHashMap<>();
    for (int read = 0; read < SUSPECTS_AT_ONCE && untilSecondRound() <= 0; ) {
      Waiting due = waiting.removeFirst();
      waitingBodies -= due.denials().length;
      due.cursor().pageEnds();
      if (cursors.contains(due.cursor())) {
        attempt(due, () -> pages.put(due, due.page().read()));
      }
      read += pages.getOrDefault(due, List.of()).size();
    }
    long began = nanos.getAsLong();
    BooleanSupplier isValid = () -> nanos.getAsLong() - began < pace.times().denialLife().toNanos();
    Function<Suspect, Finding> found =
        inquiry.about(pages.values().stream().flatMap(List::stream).toList());
    pages.forEach((due, suspects) -> attempt(due, () -> remove(due, suspects, found, isValid)));
  }

  private void remove(
      Waiting due,
      List<Suspect> suspects,
      Function<Suspect, Finding> found,
      BooleanSupplier isValid)
      throws ReplicaFault {
    List<Suspect> garbage =
        suspects.stream().filter(each -> due.isConfirmedBy(found.apply(each))).toList();
    int gone =
        garbage.isEmpty() || !isValid.getAsBoolean()
            ? 0
            : due.cursor().source().remove(garbage, isValid);
    removed += gone;

    // What others have removed meanwhile is not on the page any more.
    long stillSuspect =
        suspects.stream()
            .map(found)
            .filter(finding -> finding != Finding.Kept.NAMED && finding != Finding.Kept.YOUNG)
            .count();
    due.cursor()
        .leftOpen(
            due.page(),
            Math.clamp(stillSuspect - gone, 0, Math.max(0, due.denials().length - gone)));
  }

  private void attempt(Waiting due, LocalWork work) {
    if (!attempt(due.cursor(), work)) {
      due.cursor().source().leftOpen(due.page());
    }
  }

  /// @return whether it has succeeded
  private boolean attempt(Cursor cursor, LocalWork work) {
    try {
      work.run();
      return true;
    } catch (ReplicaFault e) {
      cursor.failed(nanos.getAsLong());
      lastError = Optional.ofNullable(e.getMessage());
      return false;
    }
  }
}
