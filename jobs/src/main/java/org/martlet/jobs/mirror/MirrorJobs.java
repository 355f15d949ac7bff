package org.martlet.jobs.mirror;

import com.google.common.base.Splitter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.StoredJobs;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.replication.RowNames;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.jobs.Rounds;
import org.martlet.jobs.Runner;
import org.martlet.jobs.mirror.WalkStore.Purpose;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The walks of all mirrors, and a proxy's part in them.
///
/// - Cost: two listings for each round. For an idle mirror, its settings and five small reads; it
///   writes once a week.
/// - Errors: a `Failure`.
/// - Threads: any; blocks.
public final class MirrorJobs implements StoredJobs, AutoCloseable {
  public static final String KIND = "mirror";

  private static final Logger LOG = LoggerFactory.getLogger(MirrorJobs.class);
  private static final int AT_ONCE = 16;

  private final Sides sides;
  private final WalkStore store;
  private final MirrorReports reports;
  private final Walker walker;
  private final Rounds<Listed> rounds;
  private final Turns turns = new Turns();
  private volatile DoubleSupplier share = () -> 1;

  MirrorJobs(Sides sides, WalkStore store, Duration beat) {
    this.sides = sides;
    this.store = store;
    this.reports = new MirrorReports(sides, store);
    this.walker = new Walker(sides, store, beat, () -> share.getAsDouble());
    this.rounds = new Rounds<>(KIND, store.clock(), beat, this::after, Listed::name, this::visit);
  }

  public static MirrorJobs over(StorageService service) {
    return new MirrorJobs(
        new ClusterSides(service, service.mirroring()), WalkStore.over(service), Runner.BEAT);
  }

  /// @param beside the share of the transfers that clients leave
  public void resume(DoubleSupplier beside) {
    share = beside;
    rounds.start();
  }

  public MirrorReports reports() {
    return reports;
  }

  /// A page of the mirrors, with those that have ended but still have a walk.
  List<Listed> after(String name) throws InterruptedException {
    List<Listed> page =
        Stream.concat(
                sides.mirrors(name, MAX_LISTED).stream(), store.walked(name, MAX_LISTED).stream())
            .distinct()
            .sorted(Comparator.comparing(Listed::name, RowNames::compare))
            .limit(MAX_LISTED)
            .toList();
    reports.keepOnly(
        known ->
            RowNames.compare(known.name(), name) <= 0
                || (!page.isEmpty() && RowNames.compare(known.name(), page.getLast().name()) > 0)
                || page.contains(known));
    return page;
  }

  List<Walker.Work> due(Listed listed) throws InterruptedException {
    return walker.due(listed, reports.read(listed));
  }

  private void visit(Listed listed) throws InterruptedException {
    due(listed).forEach(work -> turns.offer(work, rounds::wake));
  }

  /// Asks for a deep walk, and ends the wait of one that is stuck. It outdates a finished
  /// comparison.
  public void retry(ObjectPath bucket, Mirror mirror) throws InterruptedException {
    Listed listed = Listed.of(bucket, mirror);
    store.gaps().report(mirror);
    store.forgetComparison(listed);
    store.update(
        listed,
        Purpose.SEND,
        old -> old.filter(walk -> walk.waiting().isPresent()).map(walk -> walk.with(walk.pace())));
    visit(listed);
  }

  /// Breaks a mirror that has been held up since a moment, so that it keeps no tombstones.
  public void limit(ObjectPath bucket, String id, Instant earliest) throws InterruptedException {
    Optional<MirrorView> view = view(bucket, id).filter(found -> found.isHeldUpSince(earliest));
    if (view.isPresent()) {
      LOG.warn(
          "breaking the mirror {} of {}, which has been incomplete for longer than hold_limit",
          id,
          bucket);
      sides.breakOff(bucket, view.get().mirror());
    }
  }

  private Optional<MirrorView> view(ObjectPath bucket, String id) throws InterruptedException {
    Optional<Mirror> mirror = sides.settings(bucket).mirrors().find(id);
    return mirror.isEmpty()
        ? Optional.empty()
        : MirrorView.read(Listed.of(bucket, mirror.get()), sides, store);
  }

  /// Begins a comparison, unless one is under way.
  public Verification verify(ObjectPath bucket, Mirror mirror) throws InterruptedException {
    Listed listed = Listed.of(bucket, mirror);
    MirrorWalk next =
        MirrorWalk.of(
            WalkPlan.of(
                mirror,
                sides.settings(bucket),
                WitnessedClock.proven(store.clock()),
                "",
                true,
                false));
    MirrorWalk walk =
        store
            .update(
                listed,
                Purpose.VERIFY,
                old ->
                    old.filter(last -> !last.isDone() && last.waiting().isEmpty()).isPresent()
                        ? Optional.empty()
                        : Optional.of(
                            old.map(
                                    last ->
                                        (last.isDone() || !last.plan().isFor(mirror) ? next : last)
                                            .with(last.pace()))
                                .orElse(next)))
            .orElseThrow();
    visit(listed);
    return Verification.of(walk, store.report(walk));
  }

  public Optional<Verification> verification(ObjectPath bucket, Mirror mirror)
      throws InterruptedException {
    MirrorWalk walk = store.walk(Listed.of(bucket, mirror), Purpose.VERIFY).read().orElse(null);
    return walk == null ? Optional.empty() : Optional.of(Verification.of(walk, store.report(walk)));
  }

  /// Empty if the present or last comparison has no such page, or that has expired.
  public Optional<FindingsPage> reportPage(ObjectPath bucket, Mirror mirror, int number)
      throws InterruptedException {
    return verification(bucket, mirror).filter(last -> number < last.pages()).isPresent()
        ? store.readPage(mirror, number)
        : Optional.empty();
  }

  @Override
  public List<ListedJob> list() throws InterruptedException {
    return FewAtOnce.found(
            reports.notable(any -> false, MAX_LISTED),
            AT_ONCE,
            listed -> Optional.of(walksOf(listed.bucket(), listed.id())))
        .stream()
        .flatMap(List::stream)
        .limit(MAX_LISTED)
        .toList();
  }

  @Override
  public Optional<ListedJob> find(String name) throws InterruptedException {
    List<String> parts = Splitter.on('/').omitEmptyStrings().splitToList(name);
    return parts.size() != 5
        ? Optional.empty()
        : walksOf(ObjectPath.container(parts.get(1), parts.get(2)), parts.get(3)).stream()
            .filter(job -> job.status().name().equals(name))
            .findAny();
  }

  private List<ListedJob> walksOf(ObjectPath bucket, String id) throws InterruptedException {
    List<ListedJob> open = new ArrayList<>();
    Mirror mirror = sides.settings(bucket).mirrors().find(id).orElse(null);
    if (mirror != null) {
      Listed listed = Listed.of(bucket, mirror);
      for (Purpose purpose :
          mirror.broken() ? List.of(Purpose.VERIFY) : List.of(Purpose.values())) {
        Optional<MirrorWalk> walk = store.walk(listed, purpose).read();
        // The job that sends has no end: its pace is also that of the queues.
        (purpose == Purpose.SEND ? walk : walk.filter(last -> !last.isDone()))
            .ifPresent(last -> open.add(new ListedWalk(store, listed, purpose, last)));
      }
    }
    return open;
  }

  @Override
  public void close() {
    rounds.close();
    turns.close();
  }
}
