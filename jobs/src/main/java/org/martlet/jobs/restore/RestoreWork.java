package org.martlet.jobs.restore;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.UnaryOperator;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.jobs.Rounds;
import org.martlet.jobs.Run;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.KeyFailure;

/// One turn at a restore: it plans a page, stores it, takes its steps, and stores the progress.
///
/// - Invariant: no name changes before its page is stored, and a stored page is never planned
///   again. So the report knows what was current before, wherever a proxy dies.
/// - Races: a step has the clock of the restore's beginning. A client's later write wins, also
///   against a worker that has stood still.
final class RestoreWork implements Run.Work<RestoreJob> {

  /// Repair, mirrors and the ages of versions expect new records to have recent clocks.
  private static final Duration MAX_BACKDATING = Duration.ofHours(1);

  private final History history;
  private final RestoreStore store;
  private final VersionedBucket bucket;
  private final Run<RestoreJob> run;
  private final Budget budget;
  private volatile boolean isTurnOver;

  /// A turn ends within a page only after a change, so that each turn gets further.
  private volatile boolean hasChanged;

  RestoreWork(History history, Run<RestoreJob> run, DoubleSupplier share) {
    this.history = history;
    this.store = history.store();
    this.bucket = history.bucket();
    this.run = run;
    this.budget = new Budget(0, rate(), share, store.clock(), Thread::sleep);
  }

  private Restore restore() {
    return run.job().last();
  }

  private boolean isCancelling() {
    return restore().state() == Restore.State.CANCELLING;
  }

  private long rate() {
    return isCancelling() ? 0 : run.job().objectsPerSecond();
  }

  @Override
  public RestoreJob beat(RestoreJob stored, String worker) {
    return stored.heldBy(worker);
  }

  @Override
  public void lasted(int beats) {
    budget.set(0, rate());
    isTurnOver = beats >= Rounds.TURN_BEATS;
  }

  @Override
  public void run() throws InterruptedException {
    try {
      while (!restore().hasEnded() && !isTurnOver) {
        nextPage();
      }
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.GONE) {
        end(inWords(failure));
      } else {
        save(now -> now.noting(inWords(failure)));
      }
    }
  }

  private void nextPage() throws InterruptedException {
    if (!run.job().isOf(bucket.info())) {
      end("The bucket was deleted.");
      return;
    }
    StoredDocument<RestorePage> record = store.page(restore(), restore().progress().pages());
    Optional<RestorePage> begun = record.read();
    if (begun.isEmpty() && isCancelling()) {
      end("");
      return;
    }
    RestorePage page = begun.isPresent() ? begun.get() : begin(record);
    RestorePage done = page.with(FewAtOnce.found(page.steps(), History.AT_ONCE, this::attempt));
    if (done.steps().size() < page.steps().size()) {
      return;
    }
    if (!done.equals(page)) {
      mustBeWorker();
      RestoreStore.update(record, old -> Optional.of(done));
    }
    save(now -> now.after(done, store.clock().instant()));
  }

  private RestorePage begin(StoredDocument<RestorePage> record) throws InterruptedException {
    RestoreOrder order = restore().order();
    String after = restore().progress().after();
    if (after.isEmpty() && order.pausesLifecycle() && bucket.info().activeLifecycle().isPresent()) {
      bucket.setLifecyclePaused(true);
    }
    budget.pay(1, 0);
    RestorePage planned =
        order.undoes().isPresent()
            ? history.planUndo(run.job().find(order.undoes().get()).orElseThrow(), after)
            : history.plan(order.to(), order.prefix(), after);
    if (planned.steps().isEmpty()) {
      return planned;
    }
    RestorePage stored =
        RestoreStore.update(
                record, old -> old.isPresent() ? Optional.empty() : Optional.of(planned))
            .orElseThrow();
    mustBeWorker();
    return stored;
  }

  /// @return empty if it is left to the next turn
  private Optional<RestoreStep> attempt(RestoreStep step) throws InterruptedException {
    if (isTurnOver && hasChanged) {
      return Optional.empty();
    }
    try {
      return Optional.of(step.outcome().isLeft() ? step : take(step));
    } catch (Failure failure) {
      if (failure.kind() == Failure.Kind.MISSING) {
        return Optional.of(step.left(RestoreStep.Outcome.GONE));
      }
      if (mayPass(failure) && !isCancelling()) {
        throw failure;
      }
      return Optional.of(step.failed(inWords(failure)));
    }
  }

  private RestoreStep take(RestoreStep step) throws InterruptedException {
    Timestamp earliest =
        Timestamp.of(
            Comparators.max(restore().begun(), store.clock().instant().minus(MAX_BACKDATING)));
    long offset = LockableVersion.offset(restore().begun().hashCode(), false);
    NameState state = history.present(step.name());
    Timestamp since = state.now().since();
    if (state.current().equals(step.to())) {
      if (since.offset() == offset) {
        // An earlier attempt may have reached the listing, but too few devices.
        bucket.change(restore().order(), step, since);
      }
      return step;
    }
    boolean isNewer =
        restore().order().undoes().isEmpty() && since.toInstant().isAfter(restore().begun());
    if (isNewer || !state.current().equals(step.from())) {
      return step.left(RestoreStep.Outcome.CHANGED);
    }
    Optional<Choice> replaced = state.now().choice().filter(any -> step.wanted().isPresent());
    if (replaced.isPresent()) {
      store.choices().add(step.name(), replaced.get());
    }
    Timestamp clock = new Timestamp(Math.max(earliest.ticks(), since.ticks() + 1), offset);
    bucket.change(restore().order(), step, clock);
    hasChanged = true;
    budget.pay(1, 0);
    return step;
  }

  /// One lost key must not hold up all other names.
  private static boolean mayPass(Failure failure) {
    return switch (failure.kind()) {
      case UNAVAILABLE, RIVAL, FULL -> !(failure instanceof KeyFailure);
      default -> false;
    };
  }

  private static String inWords(Failure failure) {
    return Objects.requireNonNullElse(failure.text(), "Too few storage servers answer.");
  }

  private void mustBeWorker() throws InterruptedException {
    save(same -> same);
  }

  private void end(String why) throws InterruptedException {
    save(now -> now.noting(why).endedAs(Restore.State.CANCELLED, store.clock().instant()));
  }

  private void save(UnaryOperator<Restore> change) throws InterruptedException {
    run.save(job -> job.withLast(change));
  }
}
