package org.martlet.jobs;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.Timing;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.KeyFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings each version of a [Catalog] to a [Task], pass by pass: from a position until the job is
/// done, must wait, or others get their turn.
///
/// A job waits while listings or devices for fragments are lacking. Any other failure is counted
/// after a few attempts, so that no object or tenant can hold up the rest.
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
  private volatile boolean leavesNotes;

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
  /// @param notes what a job covers in place of a listing, see [Job.Order#ONLY_NOTED]
  record Tools(Catalog catalog, Task task, Timing clock, Duration beat, Optional<BodyNotes> notes) {
    Tools(Catalog catalog, Task task, Timing clock, Duration beat) {
      this(catalog, task, clock, beat, Optional.empty());
    }
  }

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
    return Math.clamp(leastRate(order) / STREAM_BYTES, 1, MAX_AT_ONCE);
  }

  /// The bytes a second of which clients leave a share. Without a limit, the budget takes this or more.
  private static long leastRate(Job.Order order) {
    return order.bytesPerSecond() == 0 ? Budget.USUAL_RATE.bytes() : order.bytesPerSecond();
  }

  /// Each body keeps the least rate: devices give up one that comes too slowly.
  static double leastShare(Job.Order order) {
    return (double) atOnce(order) * Job.Order.LEAST_BYTES / leastRate(order);
  }

  Progress progress() {
    return Objects.requireNonNull(progress.get());
  }

  boolean isDone() {
    return isDone;
  }

  /// Whether a walk is done, which has taken the place of a job for notes. That must follow. After
  /// failures it waits for the walk's next attempt.
  boolean leavesNotes() {
    return leavesNotes;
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
        boolean walks = order.since() != Job.Order.ONLY_NOTED || tools.notes().isEmpty();
        if (walks) {
          new Walk(tools.catalog(), order, this::visit).after(progress().position());
        } else {
          visitNotes(tools.notes().get());
        }
        Optional<Progress> next = progress().nextPass();
        leavesNotes =
            walks
                && next.isEmpty()
                && progress().tally().failed() == 0
                && !notesAfter("").isEmpty();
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
      page.forEach(
          entry -> advance(entry.position(), Progress.Tally.of(entry, Progress.Amount.ZERO)));
      return;
    }
    inOrder(page, Catalog.Entry::position, entry -> rewrite(entry, order.since()));
  }

  private interface Work<T> {
    Progress.Tally on(T item) throws InterruptedException;
  }

  /// Works on a few at once, and advances past those before which all are done.
  private <T> void inOrder(List<T> page, Function<T, Progress.Position> position, Work<T> work)
      throws InterruptedException {
    Queue<T> open = new ArrayDeque<>(page);
    Map<T, Progress.Tally> ended = new HashMap<>();
    FewAtOnce.each(
        page,
        atOnce(order),
        item -> {
          Progress.Tally tally = work.on(item);
          synchronized (open) {
            ended.put(item, tally);
            while (!open.isEmpty() && ended.containsKey(open.element())) {
              T next = open.remove();
              advance(position.apply(next), Objects.requireNonNull(ended.get(next)));
            }
          }
        });
  }

  private List<String> notesAfter(String name) throws InterruptedException {
    return tools.notes().isEmpty()
        ? List.of()
        : tools.notes().get().after(ObjectPath.container(order.account(), order.bucket()), name);
  }

  /// Each note counts as one object.
  private void visitNotes(BodyNotes notes) throws InterruptedException {
    for (List<String> page = notesAfter(progress().position().name());
        !page.isEmpty();
        page = notesAfter(page.getLast())) {
      checkTurn();
      budget.pay(1, 0);
      if (progress().pass() == 0) {
        page.forEach(name -> advance(Progress.Position.ofNote(name), Progress.Tally.ZERO.ofOne()));
      } else {
        inOrder(page, Progress.Position::ofNote, name -> rewriteNoted(notes, name).ofOne());
      }
    }
  }

  private Progress.Tally rewriteNoted(BodyNotes notes, String name) throws InterruptedException {
    for (checkTurn(); !notes.isRipe(name); checkTurn()) {
      tools.clock().sleep(tools.beat());
    }
    budget.pay(1, 0);
    Progress.Tally tally = Progress.Tally.ZERO;
    Optional<BodyNotes.Note> note = notes.read(name);
    if (note.isPresent()) {
      for (List<Catalog.Entry> page = tools.catalog().versionsOfName(note.get().start());
          !page.isEmpty();
          page = tools.catalog().versionsOfName(page.getLast().position())) {
        for (Catalog.Entry entry : page) {
          tally = tally.plus(rewrite(entry, note.get().since()));
        }
      }
    }
    if (tally.failed() == 0) {
      notes.delete(name);
    }
    return tally;
  }

  private void advance(Progress.Position position, Progress.Tally tally) {
    progress.updateAndGet(now -> now.after(position, tally).waitingFor(""));
  }

  private Progress.Tally rewrite(Catalog.Entry entry, long since) throws InterruptedException {
    int pass = progress().pass();
    if (entry.modified() < since || tools.task().skips(entry, order, pass)) {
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
        boolean isKnown =
            problem instanceof KeyFailure
                && keyless.filter(last -> last.account().equals(bucket.account())).isPresent();
        if (isKnown || !mayPass(problem) || attempt == ATTEMPTS) {
          return failed(entry, bucket, problem);
        }
        tools.clock().sleep(tools.beat());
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
