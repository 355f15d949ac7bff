package org.martlet.jobs.imports;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.martlet.jobs.Run;
import org.martlet.jobs.Runner;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.copy.ByteSample;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A proxy's part in one pass, until that is done, paused or replaced. It takes another range
/// whenever its transfers have room: first one that was given back or whose worker is dead.
///
/// - Cost: it reads the job once a beat, and while it has room, the open ranges every few beats.
/// - Threads: one runs it, and each turn has its own.
final class Shift {
  private static final Logger LOG = LoggerFactory.getLogger(Shift.class);
  private static final int MAX_RANGES = 8;

  /// Between two looks at others' ranges, and after a turn that could not go on.
  private static final int REST_BEATS = 3;

  private final ImportStore store;
  private final Sides sides;
  private final ImportJob.Pass pass;
  private final Duration beat;
  private final Runner runner;
  private final Throttle throttle;
  private final ByteSample sample = new ByteSample();
  private final String proxy = UUID.randomUUID().toString();
  private final ExecutorService turns = Executors.newVirtualThreadPerTaskExecutor();
  private final BlockingQueue<Boolean> calls = new ArrayBlockingQueue<>(1);
  private final Set<Long> held = ConcurrentHashMap.newKeySet();

  /// Those held ranges that keep the transfers busy.
  private final Set<Long> busy = ConcurrentHashMap.newKeySet();

  private Future<?> cutting = CompletableFuture.completedFuture(true);
  private long nextLook = System.nanoTime();
  private volatile long restsUntil = System.nanoTime();

  Shift(ImportStore store, Sides sides, ImportJob.Pass pass, Duration beat, DoubleSupplier share) {
    this.store = store;
    this.sides = sides;
    this.pass = pass;
    this.beat = beat;
    this.runner = new Runner(store.clock(), beat);
    this.throttle = new Throttle(share, store.clock());
  }

  void wake() {
    calls.offer(true);
  }

  void stop() {
    throttle.stop();
  }

  void run() {
    try {
      while (step()) {
        calls.poll(beat.toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } finally {
      throttle.stop();
      cutting.cancel(true);
      turns.close();
    }
  }

  /// @return whether the pass goes on
  private boolean step() throws InterruptedException {
    throttle.check();
    try {
      Optional<ImportJob> found = store.job().read().filter(job -> isOfPass(job) && job.hasWork());
      if (found.isEmpty()) {
        return false;
      }
      ImportJob job = found.get();
      limitBy(job);
      if (job.isRunning() && cutting.isDone() && runner.isFree(store.job().name(), job)) {
        cutting = turns.submit(() -> logged(() -> cut(job)));
      }
      if (busy.isEmpty()
          && held.size() < MAX_RANGES
          && System.nanoTime() - restsUntil >= 0
          && !takeOver(job)
          && job.hasRangeFor(proxy)) {
        takeNext();
      }
    } catch (RuntimeException e) {
      log(e);
    }
    return true;
  }

  private void limitBy(ImportJob job) {
    throttle.set(job.pace().limits().dividedBy(Math.max(1, job.proxies())));
  }

  private long afterRest() {
    return System.nanoTime() + beat.toNanos() * REST_BEATS;
  }

  private void cut(ImportJob free) throws InterruptedException {
    Optional<Run<ImportJob>> run = runner.take(store.job(), Optional.of(free), free::heldBy);
    if (run.isPresent()) {
      run.get().perform("import-count", new Cutter(store, sides, run.get(), this::wake));
      Thread.sleep(beat.multipliedBy(REST_BEATS));
    }
  }

  private boolean takeOver(ImportJob job) throws InterruptedException {
    if (System.nanoTime() - nextLook < 0) {
      return false;
    }
    for (long number : job.ranges().open().keySet()) {
      if (take(number)) {
        store.update(
            pass.number(),
            now ->
                Optional.of(now)
                    .filter(any -> now.ranges().open().containsKey(number))
                    .map(open -> open.giving(number, proxy)));
        return true;
      }
    }
    nextLook = afterRest();
    return false;
  }

  private void takeNext() throws InterruptedException {
    Optional<ImportJob> job =
        store.update(
            pass.number(),
            now ->
                now.hasRangeFor(proxy)
                    ? Optional.of(now.giving(now.ranges().next(), proxy))
                    : Optional.empty());
    if (job.isPresent()) {
      limitBy(job.get());
      for (var open : job.get().ranges().open().entrySet()) {
        if (open.getValue().equals(proxy) && take(open.getKey())) {
          return;
        }
      }
    }
  }

  /// @return whether a turn has begun
  private boolean take(long number) throws InterruptedException {
    if (held.contains(number)) {
      return false;
    }
    StoredDocument<NameRange> record = store.range(pass.number(), number);
    Optional<NameRange> found = record.read();
    if (found.isEmpty()) {
      // Somebody has just closed it, and then this changes nothing.
      close(
          number,
          Tally.of(
              new Finding(
                  Finding.Kind.FAILED,
                  "",
                  "",
                  "",
                  "The record of a range is lost. Repeat the command.")));
      return false;
    }
    NameRange range = found.get();
    if (range.done()) {
      close(number, range.tally());
      return false;
    }
    Optional<Run<NameRange>> run =
        runner.isFree(record.name(), range)
            ? runner.take(record, found, worker -> range.heldBy(worker, range.beat()))
            : Optional.empty();
    if (run.isPresent()) {
      held.add(number);
      busy.add(number);
      turns.execute(() -> logged(() -> work(number, run.get())));
    }
    return run.isPresent();
  }

  private void work(long number, Run<NameRange> run) throws InterruptedException {
    Runnable hasRoom =
        () -> {
          busy.remove(number);
          wake();
        };
    try {
      run.perform(
          "import",
          new RangeWork(
              store,
              pass,
              number,
              run.job(),
              new NameWork(sides, throttle, sample, beat.dividedBy(2)),
              hasRoom));
      if (run.job().done()) {
        close(number, run.job().tally());
      } else {
        restsUntil = afterRest();
      }
    } finally {
      held.remove(number);
      hasRoom.run();
    }
  }

  private void close(long number, Tally result) throws InterruptedException {
    store.update(old -> closing(old, number, result));
    store.objects().delete(store.range(pass.number(), number).name());
  }

  private Optional<ImportJob> closing(Optional<ImportJob> old, long number, Tally result)
      throws InterruptedException {
    Optional<ImportJob> next =
        old.filter(this::isOfPass).flatMap(job -> job.closing(number, result));
    if (pass.purpose().copies() && next.filter(ImportJob::hasSucceeded).isPresent()) {
      // Before the end shows, after which a command may ask for the next repair.
      new RemoteImport(store, sides, this::wake).forgetRepaired(pass.selection());
    }
    return next;
  }

  private boolean isOfPass(ImportJob job) {
    return job.pass().number() == pass.number();
  }

  private interface Turn {
    void run() throws InterruptedException;
  }

  private void logged(Turn turn) {
    try {
      turn.run();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      log(e);
    }
  }

  private void log(RuntimeException problem) {
    LOG.atLevel(problem instanceof Failure || turns.isShutdown() ? Level.DEBUG : Level.ERROR)
        .setCause(problem)
        .log("the import from {} cannot go on now", store.remote());
  }
}
