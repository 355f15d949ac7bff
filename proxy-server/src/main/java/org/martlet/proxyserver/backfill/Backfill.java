package org.martlet.proxyserver.backfill;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.AccountDirectory;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.proxyserver.service.SmallObjects;
import org.martlet.proxyserver.service.container.Failure;
import org.martlet.proxyserver.service.container.InfoCache;
import org.martlet.proxyserver.service.object.Encrypter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A proxy's part in the job: it works on it, or watches the proxy that does, and takes over when
/// the record stands still.
///
/// - Cost: without a running job it has no thread, and sends no request. So it learns of a job only
///   when it starts, and when an operator asks it.
/// - Threads: any; calls block.
public final class Backfill implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Backfill.class);
  private static final Duration BEAT = Duration.ofSeconds(2);

  /// After this many looks at the same record, its worker counts as dead.
  private static final int SILENT_BEATS = 8;

  private final JobStore store;
  private final Run.Tools tools;

  /// This object guards these three.
  private @Nullable Thread thread;

  private boolean isWanted;
  private boolean isClosed;

  Backfill(JobStore store, Run.Tools tools) {
    this.store = store;
    this.tools = tools;
  }

  /// @param own opens the container for the record, given the most bytes of one
  public static Backfill over(
      StorageCluster cluster,
      InfoCache cache,
      Encrypter encrypter,
      IntFunction<SmallObjects> own,
      InstantSource clock) {
    Catalog catalog =
        new ClusterCatalog(new AccountDirectory(cluster), new MajorityPages(cluster), cache);
    return new Backfill(
        new JobStore(own.apply(Job.MAX_BYTES)), new Run.Tools(catalog, encrypter, clock, BEAT));
  }

  /// Looks for a job in the background, when the storage servers have had a moment to start.
  public void resume() {
    wake(tools.beat());
  }

  Optional<Job> show() throws InterruptedException {
    Optional<Job> job = store.read();
    if (job.filter(Backfill::isRunning).isPresent()) {
      wake(Duration.ZERO);
    }
    return job;
  }

  /// Starts a job. An unfinished one with the same scope goes on, at the new rates.
  ///
  /// @throws Failure `CONFLICT` if one with another scope is running
  Optional<Job> start(Job.Order order) throws InterruptedException {
    try {
      return store.update(
          old ->
              Optional.of(Job.of(order, old.map(job -> kept(job, order)).orElse(Progress.START))));
    } finally {
      wake(Duration.ZERO);
    }
  }

  private static Progress kept(Job old, Job.Order order) {
    boolean isSame = old.order().scope().equals(order.scope());
    if (!isSame && isRunning(old)) {
      throw new Failure(
          Failure.Kind.CONFLICT,
          "A job for " + old.order().scope() + " is running. Wait for it, or stop it first.");
    }
    return isSame && old.state() != Job.State.DONE ? old.progress() : Progress.START;
  }

  /// The worker notices it at its next beat.
  Optional<Job> stop() throws InterruptedException {
    return store.update(
        old ->
            old.filter(Backfill::isRunning)
                .map(job -> job.with(Job.State.STOPPED, "", job.progress().waitingFor(""))));
  }

  private static boolean isRunning(Job job) {
    return job.state() == Job.State.RUNNING;
  }

  private synchronized void wake(Duration delay) {
    isWanted = true;
    if (thread == null && !isClosed) {
      thread = Thread.ofVirtual().name(Encrypter.TRANSACTION).start(() -> serve(delay));
    }
  }

  synchronized boolean isIdle() {
    return thread == null;
  }

  private synchronized boolean takeTurn() {
    boolean takes = isWanted && !isClosed;
    isWanted = false;
    if (!takes) {
      thread = null;
    }
    return takes;
  }

  private void serve(Duration delay) {
    try {
      Thread.sleep(delay);
      while (takeTurn()) {
        try {
          watch();
        } catch (RuntimeException e) {
          LOG.atLevel(e instanceof Failure ? Level.DEBUG : Level.ERROR)
              .setCause(e)
              .log("cannot read the job that encrypts stored objects");
          wake(Duration.ZERO);
          Thread.sleep(tools.beat().multipliedBy(SILENT_BEATS));
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns when no job is running.
  private void watch() throws InterruptedException {
    int silent = 0;
    Optional<Job> seen = store.read();
    while (seen.isPresent() && isRunning(seen.get())) {
      if (seen.get().worker().isEmpty() || silent >= SILENT_BEATS) {
        take(seen.get());
      } else {
        Thread.sleep(tools.beat());
      }
      Optional<Job> now = store.read();
      silent = now.equals(seen) ? silent + 1 : 0;
      seen = now;
    }
  }

  /// Works on the job until it is done, stopped or changed, unless another proxy is quicker.
  private void take(Job free) throws InterruptedException {
    Job taken = free.with(Job.State.RUNNING, UUID.randomUUID().toString(), free.progress());
    if (!store
        .update(old -> old.filter(free::equals).map(job -> taken))
        .equals(Optional.of(taken))) {
      return;
    }
    LOG.info("encrypting the stored objects of {}", taken.order().scope());
    Run run = new Run(tools, taken);
    Thread working = Thread.ofVirtual().name(Encrypter.TRANSACTION).start(run);
    try {
      do {
        if (!working.isAlive()) {
          Thread.sleep(tools.beat());
        } else {
          working.join(tools.beat());
        }
        run.spent(tools.beat());
      } while (report(run, taken.worker()));
    } finally {
      working.interrupt();
    }
  }

  /// Stores the progress.
  ///
  /// @return whether the run must go on
  private boolean report(Run run, String worker) throws InterruptedException {
    Job.State state = run.isDone() ? Job.State.DONE : Job.State.RUNNING;
    Predicate<Job> isOurs = job -> isRunning(job) && job.worker().equals(worker);
    try {
      return store
          .update(old -> old.filter(isOurs).map(job -> job.with(state, worker, run.progress())))
          .filter(isOurs)
          .isPresent();
    } catch (Failure failure) {
      LOG.debug("cannot store the progress of encrypting stored objects", failure);
      return true;
    }
  }

  /// Gives up the work. The job stays, for another proxy or the next start.
  @Override
  public synchronized void close() {
    isClosed = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
