package org.martlet.jobs;

import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A proxy's part in all jobs of one kind. It goes round their records, and takes a turn at each
/// job that no other proxy has, or whose record stands still. So it works on one job at a time.
///
/// - Cost: without jobs, one request every few beats.
/// - Threads: any; it has its own.
final class Worker implements AutoCloseable {
  static final Duration BEAT = Duration.ofSeconds(2);
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  /// After so long without a change of its record, a job's worker counts as dead.
  static final int SILENT_BEATS = 8;

  /// Between two rounds that found nothing to do.
  private static final int REST_BEATS = 5;

  /// After so long, other jobs get their turn.
  private static final int TURN_BEATS = 15;

  /// A job with failures rests so long, and at least as long as so many of its passes take.
  private static final int RETRY_BEATS = 1800;

  private static final int RETRY_PASSES = 30;
  private static final int RECORDS_PER_BEAT = 50;
  private static final int MAX_WATCHED = 100_000;

  /// Lists the records of the jobs, page by page. A page is empty only after the last one.
  interface Records {
    List<JobStore> after(String name) throws InterruptedException;
  }

  private record Sight(String worker, long beat, Instant first) {}

  private final Records records;
  private final Run.Tools tools;
  private final Map<String, Sight> watched =
      CacheBuilder.newBuilder().maximumSize(MAX_WATCHED).<String, Sight>build().asMap();
  private final BlockingQueue<Boolean> calls = new ArrayBlockingQueue<>(1);
  private final Thread thread;
  private volatile boolean isClosed;
  private volatile boolean isWorking;

  Worker(Records records, Run.Tools tools) {
    this.records = records;
    this.tools = tools;
    this.thread = Thread.ofVirtual().name(tools.task().name()).unstarted(this::serve);
  }

  /// It rests first, so that the storage servers can start.
  void start() {
    thread.start();
  }

  /// Ends the present or the next rest.
  void wake() {
    calls.offer(true);
  }

  boolean isIdle() {
    return !isWorking;
  }

  private Duration beats(int count) {
    return tools.beat().multipliedBy(count);
  }

  private void serve() {
    try {
      while (!isClosed) {
        calls.poll(beats(REST_BEATS).toNanos(), TimeUnit.NANOSECONDS);
        try {
          goRound();
        } catch (RuntimeException e) {
          log("cannot list the jobs", e);
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void goRound() throws InterruptedException {
    for (List<JobStore> page = records.after("");
        !page.isEmpty() && !isClosed;
        page = records.after(page.getLast().name())) {
      for (JobStore store : page) {
        try {
          Optional<Job> job = store.read();
          if (job.isPresent() && isFree(store, job.get())) {
            take(store, job.get());
          }
        } catch (RuntimeException e) {
          log("cannot take the job " + store.name(), e);
        }
        Thread.sleep(tools.beat().dividedBy(RECORDS_PER_BEAT));
      }
    }
  }

  private boolean isFree(JobStore store, Job job) {
    Progress.Tally last = job.progress().tally();
    return switch (job.state()) {
      case RUNNING -> job.worker().isEmpty() || standsStill(store, job, beats(SILENT_BEATS));
      case STOPPED -> false;
      case DONE ->
          tools.task().retries()
              && !job.isComplete()
              && standsStill(
                  store,
                  job,
                  Comparators.max(
                      beats(RETRY_BEATS), Duration.ofMillis(RETRY_PASSES * last.millis())));
    };
  }

  private boolean standsStill(JobStore store, Job job, Duration time) {
    Instant now = tools.clock().instant();
    Sight seen = watched.get(store.name());
    if (seen == null
        || seen.beat != job.beat()
        || !seen.worker.equals(job.worker())
        || now.isBefore(seen.first)) {
      watched.put(store.name(), new Sight(job.worker(), job.beat(), now));
      return false;
    }
    return !now.isBefore(seen.first.plus(time));
  }

  /// Takes one turn, unless another proxy is quicker.
  private void take(JobStore store, Job free) throws InterruptedException {
    Job taken =
        free.with(
            Job.State.RUNNING,
            UUID.randomUUID().toString(),
            free.isRunning() ? free.progress() : Progress.START);
    if (!store
        .update(old -> old.filter(free::equals).map(job -> taken))
        .equals(Optional.of(taken))) {
      return;
    }
    watched.remove(store.name());
    if (taken.progress().equals(Progress.START)) {
      LOG.info("{} begins for {}", tools.task().name(), taken.order().scope());
    }
    Run run = new Run(tools, taken);
    Thread working = Thread.ofVirtual().name(tools.task().name()).start(run);
    isWorking = true;
    try {
      attend(store, taken.worker(), run, working);
    } finally {
      working.interrupt();
      isWorking = false;
    }
    if (run.progress().waiting().isEmpty()) {
      wake();
    }
  }

  /// Stores the progress at each beat, until the job is given back or is no longer ours.
  private void attend(JobStore store, String worker, Run run, Thread working)
      throws InterruptedException {
    Predicate<Job> isOurs = job -> job.isRunning() && job.worker().equals(worker);
    for (int beat = 1; !isClosed; beat++) {
      boolean hasEnded = working.join(tools.beat());
      if (!hasEnded) {
        run.spent(tools.beat());
      }
      UnaryOperator<Job> report =
          job ->
              run.isDone()
                  ? job.walked(run.progress())
                  : job.with(Job.State.RUNNING, hasEnded ? "" : worker, run.progress());
      try {
        if (store.update(old -> old.filter(isOurs).map(report)).filter(isOurs).isEmpty()) {
          return;
        }
        if (beat % TURN_BEATS == 0 && records.after("").size() > 1) {
          run.endTurn();
        }
      } catch (Failure failure) {
        log("cannot store the progress", failure);
        Thread.sleep(tools.beat());
      }
    }
  }

  private void log(String what, RuntimeException problem) {
    LOG.atLevel(problem instanceof Failure || isClosed ? Level.DEBUG : Level.ERROR)
        .setCause(problem)
        .log("{}: {}", tools.task().name(), what);
  }

  /// Gives up the work. The job stays, for another proxy or the next start.
  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }
}
