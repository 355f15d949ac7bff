package org.martlet.jobs.mirror;

import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.DoubleSupplier;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.peer.Budget;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.jobs.Run;
import org.martlet.jobs.Runner;
import org.martlet.jobs.mirror.WalkStore.Purpose;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does what is due for one mirror: a turn at each of its walks, or the clearing up after its end.
///
/// - Threads: any; its work blocks.
final class Walker {
  private static final Logger LOG = LoggerFactory.getLogger(Walker.class);

  /// A mirror is listed before it has its setting, by far less than this.
  private static final Duration LONGEST_BEGINNING = Duration.ofHours(1);

  /// So long after the last walk, the destination of an ended mirror is no longer told.
  private static final Duration LAST_RELEASE = Duration.ofDays(60);

  /// @param remote the destination for which it may have to wait
  record Work(String name, String remote, Turns.Task task) {}

  private final Sides sides;
  private final WalkStore store;
  private final Duration beat;
  private final DoubleSupplier share;
  private final Runner runner;
  private final ConcurrentMap<Listed, Instant> probed =
      CacheBuilder.newBuilder().maximumSize(100_000).<Listed, Instant>build().asMap();

  Walker(Sides sides, WalkStore store, Duration beat, DoubleSupplier share) {
    this.sides = sides;
    this.store = store;
    this.beat = beat;
    this.share = share;
    this.runner = new Runner(store.clock(), beat);
  }

  /// Only reads, and asks no destination.
  ///
  /// @param view empty if its bucket does not have the mirror
  List<Work> due(Listed listed, Optional<MirrorView> view) throws InterruptedException {
    if (view.isEmpty()) {
      return afterEnd(listed);
    }
    Mirror mirror = view.get().mirror();
    // A walk must not prove that a time is complete which has not come.
    Instant now = WitnessedClock.proven(store.clock());
    if (view.get().isHopeless(now)) {
      return List.of(work(listed, Purpose.SEND, mirror, () -> giveUp(listed)));
    }
    List<Work> due = new ArrayList<>();
    view.get()
        .due(now)
        .flatMap(next -> turn(listed, mirror, Purpose.SEND, view.get().walk(), next))
        .ifPresent(due::add);
    Optional<MirrorWalk> comparison = view.get().comparison();
    comparison
        .filter(MirrorWalk::isRunning)
        .flatMap(next -> turn(listed, mirror.resumed(), Purpose.VERIFY, comparison, next))
        .ifPresent(due::add);
    if (due.isEmpty() && isProbeDue(listed, now)) {
      Turns.Task probe =
          () -> {
            new Probes(sides, store).ask(view.get());
            return false;
          };
      due.add(new Work("probe/" + listed.name(), remoteOf(mirror), probe));
    }
    return due;
  }

  private boolean isProbeDue(Listed listed, Instant now) {
    Instant last = probed.putIfAbsent(listed, now);
    return last != null
        && Duration.between(last, now).abs().compareTo(Probes.INTERVAL) >= 0
        && probed.replace(listed, last, now);
  }

  private Work work(Listed listed, Purpose purpose, Mirror mirror, Turns.Task task) {
    return new Work(store.walk(listed, purpose).name(), remoteOf(mirror), task);
  }

  private static String remoteOf(Mirror mirror) {
    return mirror.target().remote() + "/" + mirror.target().cluster();
  }

  private Optional<Work> turn(
      Listed listed, Mirror mirror, Purpose purpose, Optional<MirrorWalk> seen, MirrorWalk next) {
    StoredDocument<MirrorWalk> stored = store.walk(listed, purpose);
    boolean isTaken =
        seen.filter(
                    old ->
                        old.isRunning()
                            && old.plan().isFor(mirror)
                            && !runner.isFree(stored.name(), old))
                .isPresent()
            || !runner.isFree(stored.name(), next);
    if (isTaken
        || next.waiting()
            .filter(wait -> WitnessedClock.isToCome(wait.until(), store.clock().instant()))
            .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        work(
            listed,
            purpose,
            mirror,
            () -> {
              Run<MirrorWalk> run =
                  runner
                      .take(
                          stored, seen, worker -> next.at(next.progress(), next.waiting(), worker))
                      .orElse(null);
              if (run == null) {
                return false;
              }
              Budget budget =
                  new Budget(
                      next.pace().bytesPerSecond(),
                      next.pace().objectsPerSecond(),
                      () -> 1,
                      store.clock(),
                      Thread::sleep);
              try {
                run.perform(
                    "mirror-walk",
                    new WalkTurn(
                        new Batch.Tools(sides, listed.bucket(), mirror, purpose, budget, share),
                        store,
                        run.job(),
                        beat));
              } finally {
                budget.stop();
              }
              return run.job().waiting().isEmpty();
            }));
  }

  private boolean giveUp(Listed listed) throws InterruptedException {
    Optional<MirrorView> view =
        MirrorView.read(listed, sides, store)
            .filter(now -> now.isHopeless(WitnessedClock.proven(store.clock())));
    if (view.isPresent()) {
      LOG.warn("breaking the mirror {}, which has been stuck for 30 days", listed.id());
      sides.breakOff(listed.bucket(), view.get().mirror());
    }
    return false;
  }

  private List<Work> afterEnd(Listed listed) throws InterruptedException {
    if (listed.begun().toInstant().plus(LONGEST_BEGINNING).isAfter(store.clock().instant())) {
      return List.of();
    }
    Optional<WalkPlan> last =
        store
            .walk(listed, Purpose.SEND)
            .read()
            .map(MirrorWalk::plan)
            .filter(plan -> plan.started().plus(LAST_RELEASE).isAfter(store.clock().instant()));
    Turns.Task task =
        () -> {
          if (sides.hasEnded(listed)
              && (last.isEmpty() || isReleased(listed, last.get().mirror()))) {
            store.forget(listed);
            sides.forget(listed);
          }
          return false;
        };
    return List.of(new Work(listed.name(), "", task));
  }

  private boolean isReleased(Listed listed, Mirror mirror) throws InterruptedException {
    try {
      sides.release(listed.bucket(), mirror);
      return true;
    } catch (SourceFault fault) {
      return fault.kind() != SourceFault.Kind.UNAVAILABLE;
    }
  }
}
