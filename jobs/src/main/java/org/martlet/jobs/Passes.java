package org.martlet.jobs;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.KeyFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings each version of a [Catalog] to a [Task], pass by pass: from a position until the job is
/// done, must wait, or others get their turn.
///
/// A job waits while listings, the disk format or devices for fragments are lacking. Any other
/// failure is counted after a few attempts, so that no object or tenant can hold up the rest.
///
/// - Threads: one runs it; any may ask for the progress.
final class Passes {
  private static final Logger LOG = LoggerFactory.getLogger(Passes.class);
  private static final int ATTEMPTS = 3;
  private static final int MAX_AT_ONCE = 16;

  /// The least rate for each body that is under way beside others.
  private static final long STREAM_BYTES = 4 << 20;

  private final Tools tools;
  private final Job.Order order;
  private final Budget budget;
  private final AtomicReference<Progress> progress;
  private volatile boolean isDone;
  private volatile boolean isTurnOver;

  /// The last bucket whose key has failed. Its tenant's objects then get only one attempt.
  private volatile Optional<ObjectPath> keyless = Optional.empty();

  /// Ends the turn. A task may throw it.
  static final class Pause extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final String reason;

    /// @param reason why the job must wait; empty if it need not
    Pause(String reason) {
      super(reason, null, false, false);
      this.reason = reason;
    }
  }

  /// @param beat between two updates of the job's record, and between two attempts
  record Tools(Catalog catalog, Task task, InstantSource clock, Duration beat) {}

  /// @param share of the job's rates that clients leave
  Passes(Tools tools, Job job, DoubleSupplier share) {
    this.tools = tools;
    this.order = job.order();
    this.budget =
        new Budget(
            order.bytesPerSecond(),
            order.objectsPerSecond(),
            () -> Math.max(share.getAsDouble(), leastShare(job.order())),
            tools.clock(),
            Thread::sleep);
    this.progress = new AtomicReference<>(job.progress());
  }

  private static int atOnce(Job.Order order) {
    return Math.clamp(order.bytesPerSecond() / STREAM_BYTES, 1, MAX_AT_ONCE);
  }

  /// Each body keeps the least rate: devices give up one that comes too slowly.
  static double leastShare(Job.Order order) {
    return (double) atOnce(order) * Job.Order.LEAST_BYTES / order.bytesPerSecond();
  }

  Progress progress() {
    return Objects.requireNonNull(progress.get());
  }

  boolean isDone() {
    return isDone;
  }

  /// Counts time towards the estimate.
  void spent(Duration time) {
    progress.updateAndGet(
        now ->
            now.waiting().isEmpty()
                ? now.after(now.position(), Progress.Tally.ofTime(time.toMillis()))
                : now);
  }

  /// Versions that are under way are finished first.
  void endTurn() {
    isTurnOver = true;
  }

  void run() {
    try {
      while (!isDone) {
        new Walk(tools.catalog(), order, this::visit).after(progress().position());
        Optional<Progress> next = progress().nextPass();
        progress.set(next.orElse(progress().waitingFor("")));
        isDone = next.isEmpty();
      }
    } catch (InterruptedException e) {
      budget.stop();
    } catch (Pause pause) {
      waitFor(pause.reason, null);
    } catch (RuntimeException e) {
      waitFor(inWords(e), e instanceof Failure ? null : e);
    }
  }

  private void waitFor(String reason, @Nullable RuntimeException defect) {
    boolean isNew = !progress.getAndUpdate(now -> now.waitingFor(reason)).waiting().equals(reason);
    if (isNew && !reason.isEmpty() && !Thread.currentThread().isInterrupted()) {
      LOG.warn("{} waits: {}", tools.task().name(), reason, defect);
    }
  }

  private void visit(List<Catalog.Entry> page) throws InterruptedException {
    checkTurn();
    budget.pay(1, 0);
    if (progress().pass() == 0) {
      page.forEach(entry -> advance(entry, Progress.Tally.of(entry, Progress.Amount.ZERO)));
      return;
    }
    Queue<Catalog.Entry> open = new ArrayDeque<>(page);
    Map<Catalog.Entry, Progress.Tally> ended = new HashMap<>();
    FewAtOnce.each(
        page,
        atOnce(order),
        entry -> {
          Progress.Tally tally = rewrite(entry);
          synchronized (open) {
            ended.put(entry, tally);
            while (!open.isEmpty() && ended.containsKey(open.element())) {
              Catalog.Entry next = open.remove();
              advance(next, Objects.requireNonNull(ended.get(next)));
            }
          }
        });
  }

  private void advance(Catalog.Entry entry, Progress.Tally tally) {
    progress.updateAndGet(now -> now.after(entry.position(), tally).waitingFor(""));
  }

  private Progress.Tally rewrite(Catalog.Entry entry) throws InterruptedException {
    int pass = progress().pass();
    if (entry.modified() < order.since() || tools.task().skips(entry, order, pass)) {
      return Progress.Tally.of(entry, Progress.Amount.ZERO);
    }
    checkTurn();
    ObjectPath bucket = UploadNames.bucketOf(entry.path());
    for (int attempt = 1; ; attempt++) {
      budget.pay(1, 0);
      try {
        return Progress.Tally.of(entry, tools.task().rewrite(entry, order, pass, budget));
      } catch (Pause pause) {
        throw pause;
      } catch (RuntimeException problem) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (concernsAll(problem)) {
          throw new Pause(bucket + ": " + inWords(problem));
        }
        boolean isKnown =
            problem instanceof KeyFailure
                && keyless.filter(last -> last.account().equals(bucket.account())).isPresent();
        if (isKnown || !mayPass(problem) || attempt == ATTEMPTS) {
          return failed(entry, bucket, problem);
        }
        Thread.sleep(tools.beat());
      }
    }
  }

  /// For a key, it names the bucket, once.
  private Progress.Tally failed(Catalog.Entry entry, ObjectPath bucket, RuntimeException problem) {
    boolean isOfKey = problem instanceof KeyFailure;
    String text = (isOfKey ? bucket : entry) + ": " + inWords(problem);
    if (!isOfKey || !keyless.equals(Optional.of(bucket))) {
      LOG.warn(
          "{} fails for {}",
          tools.task().name(),
          text,
          problem instanceof Failure ? null : problem);
    }
    if (isOfKey) {
      keyless = Optional.of(bucket);
    }
    return Progress.Tally.ofFailure(entry, text);
  }

  private void checkTurn() {
    if (isTurnOver) {
      throw new Pause("");
    }
  }

  private static boolean concernsAll(RuntimeException problem) {
    return problem instanceof Failure failure && failure.kind() == Failure.Kind.OLD_FORMAT;
  }

  private static boolean mayPass(RuntimeException problem) {
    return problem instanceof Failure failure
        && (failure.kind() == Failure.Kind.RIVAL || failure.kind() == Failure.Kind.UNAVAILABLE);
  }

  private static String inWords(RuntimeException problem) {
    return problem instanceof Failure failure
        ? Objects.requireNonNullElse(
            failure.text(), "Too few storage servers answer, or have room. See 'martlet status'.")
        : "An unexpected error; see the proxy's log.";
  }
}
