package org.martlet.jobs;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A proxy's part in all jobs of one kind. It goes round their records, and takes a turn at each
/// job that no other proxy has, or whose record stands still. So it works on one job at a time.
///
/// - Cost: without jobs, one request every few beats.
/// - Threads: any; it has its own.
final class Worker implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  /// A job with failures rests so long, and at least as long as so many of its passes take.
  private static final int RETRY_BEATS = 1800;

  private static final int RETRY_PASSES = 30;

  private final Rounds.Records<JobStore> records;
  private final Passes.Tools tools;
  private final Runner runner;

  private final Rounds<JobStore> rounds;
  private volatile DoubleSupplier share = () -> 1;
  private volatile boolean isWorking;

  Worker(Rounds.Records<JobStore> records, Passes.Tools tools) {
    this.runner = new Runner(tools.clock(), tools.beat());
    this.records = records;
    this.tools = tools;
    this.rounds =
        new Rounds<>(
            tools.task().name(), tools.clock(), tools.beat(), records, JobStore::name, this::visit);
  }

  /// It rests first, so that the storage servers can start.
  ///
  /// @param beside the share of a job's rates that clients leave
  void start(DoubleSupplier beside) {
    share = beside;
    rounds.start();
  }

  /// Ends the present or the next rest.
  void wake() {
    rounds.wake();
  }

  boolean isIdle() {
    return !isWorking;
  }

  private Duration beats(int count) {
    return tools.beat().multipliedBy(count);
  }

  private void visit(JobStore store) throws InterruptedException {
    Optional<Job> job = store.read();
    if (job.isPresent() && isFree(store, job.get())) {
      take(store, job.get());
    }
  }

  private boolean isFree(JobStore store, Job job) {
    Progress.Tally last = job.progress().tally();
    return switch (job.state()) {
      case RUNNING -> runner.isFree(store.name(), job);
      case STOPPED -> false;
      case DONE ->
          tools.task().retries()
              && !job.isComplete()
              && runner.standsStill(
                  store.name(),
                  job,
                  Comparators.max(
                      beats(RETRY_BEATS), Duration.ofMillis(RETRY_PASSES * last.millis())));
    };
  }

  /// Takes one turn, unless another proxy is quicker.
  private void take(JobStore store, Job free) throws InterruptedException {
    Progress from = free.isRunning() ? free.progress() : Progress.START;
    Optional<Run<Job>> run =
        runner.take(
            store.document(),
            Optional.of(free),
            worker -> free.with(Job.State.RUNNING, worker, from));
    if (run.isEmpty()) {
      return;
    }
    if (from.equals(Progress.START)) {
      LOG.info("{} begins for {}", tools.task().name(), free.order().scope());
    }
    Passes passes = new Passes(tools, run.get().job(), share);
    isWorking = true;
    try {
      run.get().perform(tools.task().name(), new Turn(passes));
    } finally {
      isWorking = false;
    }
    if (passes.progress().waiting().isEmpty()) {
      wake();
    }
  }

  /// Stores the progress with each heartbeat.
  private final class Turn implements Run.Work<Job> {
    private final Passes passes;

    Turn(Passes passes) {
      this.passes = passes;
    }

    @Override
    public void run() {
      passes.run();
    }

    @Override
    public Job beat(Job stored, String worker) {
      if (!passes.isDone()) {
        return stored.with(Job.State.RUNNING, worker, passes.progress());
      }
      Job asked = passes.leavesNotes() ? stored.revisiting(Job.Order.ONLY_NOTED) : stored;
      return asked.walked(passes.progress());
    }

    @Override
    public void lasted(int beats) throws InterruptedException {
      if (rounds.isClosed()) {
        throw new InterruptedException();
      }
      passes.spent(tools.beat());
      if (beats % Rounds.TURN_BEATS == 0 && records.after("").size() > 1) {
        passes.endTurn();
      }
    }
  }

  /// Gives up the work. The job stays, for another proxy or the next start.
  @Override
  public void close() {
    rounds.close();
  }
}
