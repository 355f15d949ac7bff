package org.martlet.proxyserver.backfill;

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
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.UploadNames;
import org.martlet.proxyserver.service.container.Failure;
import org.martlet.proxyserver.service.container.FewAtOnce;
import org.martlet.proxyserver.service.container.KeyFailure;
import org.martlet.proxyserver.service.object.Encrypter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One proxy's work on a job, from a position to the end or until its thread is interrupted.
///
/// It waits as long as listings or keys are unavailable. Any other failure is counted after a few
/// attempts, so that one object cannot hold up the rest.
///
/// - Threads: one runs it; any may ask for the progress.
final class Run implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(Run.class);
  private static final int ATTEMPTS = 3;
  private static final int MAX_AT_ONCE = 16;

  /// The least rate for each body that is under way beside others.
  private static final long STREAM_BYTES = 4 << 20;

  private final Tools tools;
  private final Job.Order order;
  private final Budget budget;
  private final AtomicReference<Progress> progress;
  private volatile boolean isDone;

  /// @param beat between two updates of the job's record, and between two attempts
  record Tools(Catalog catalog, Encrypter encrypter, InstantSource clock, Duration beat) {}

  Run(Tools tools, Job job) {
    this.tools = tools;
    this.order = job.order();
    this.budget =
        new Budget(
            order.bytesPerSecond(),
            order.objectsPerSecond(),
            () -> 1,
            tools.clock(),
            Thread::sleep);
    this.progress = new AtomicReference<>(job.progress());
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

  @Override
  public void run() {
    try {
      while (!isDone) {
        continuePass();
      }
    } catch (InterruptedException e) {
      budget.stop();
    }
  }

  private void continuePass() throws InterruptedException {
    try {
      new Walk(tools.catalog(), order, this::visit).after(progress().position());
      Optional<Progress> next = progress().nextPass();
      progress.set(next.orElse(progress().waitingFor("")));
      isDone = next.isEmpty();
    } catch (RuntimeException e) {
      waitOut(e, inWords(e));
    }
  }

  private void waitOut(RuntimeException problem, String reason) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (!progress.getAndUpdate(now -> now.waitingFor(reason)).waiting().equals(reason)) {
      LOG.warn(
          "the encryption of stored objects waits: {}",
          reason,
          problem instanceof Failure ? null : problem);
    }
    Thread.sleep(tools.beat());
  }

  private void visit(List<Catalog.Entry> page) throws InterruptedException {
    pay();
    if (progress().pass() == 0) {
      page.forEach(entry -> advance(entry, Progress.Tally.of(entry, false)));
      return;
    }
    Queue<Catalog.Entry> open = new ArrayDeque<>(page);
    Map<Catalog.Entry, Progress.Tally> ended = new HashMap<>();
    FewAtOnce.each(
        page,
        Math.clamp(order.bytesPerSecond() / STREAM_BYTES, 1, MAX_AT_ONCE),
        entry -> {
          Progress.Tally tally = encrypt(entry);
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

  private Progress.Tally encrypt(Catalog.Entry entry) throws InterruptedException {
    for (int attempt = 1; ; ) {
      pay();
      try {
        Encrypter.Result result = tools.encrypter().encrypt(entry.path(), entry.version(), budget);
        // In pass 1, the row may be older than the work of another run.
        return result == Encrypter.Result.ENCRYPTED_BEFORE
                && !entry.hasSealedHash()
                && progress().pass() > 1
            ? Progress.Tally.ofFailure(
                entry, "It is encrypted, but its listing has the MD5. Copy it onto itself.")
            : Progress.Tally.of(entry, result == Encrypter.Result.ENCRYPTED_NOW);
      } catch (RuntimeException problem) {
        if (concernsAll(problem)) {
          waitOut(problem, UploadNames.bucketOf(entry.path()) + ": " + inWords(problem));
        } else if (mayPass(problem) && attempt++ < ATTEMPTS) {
          Thread.sleep(tools.beat());
        } else {
          LOG.warn(
              "cannot encrypt {}: {}",
              entry,
              inWords(problem),
              problem instanceof Failure ? null : problem);
          return Progress.Tally.ofFailure(entry, inWords(problem));
        }
      }
    }
  }

  private void pay() throws InterruptedException {
    try {
      budget.takeRequest();
    } catch (ReplicaFault stopped) {
      throw new InterruptedException();
    }
  }

  private static boolean concernsAll(RuntimeException problem) {
    return problem instanceof Failure failure
        && (failure.kind() == Failure.Kind.OLD_FORMAT
            || (failure instanceof KeyFailure && failure.kind() == Failure.Kind.UNAVAILABLE));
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
