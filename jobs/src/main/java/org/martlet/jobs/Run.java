package org.martlet.jobs;

import com.google.common.base.Throwables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One turn of a process at a job: it does the work, and stores a heartbeat meanwhile.
///
/// - Invariant: it changes the job only while that names this run as its worker. So of two
///   processes that work at once, only one gets further.
/// - Threads: the work has one of its own. This object's lock orders the changes of the job.
public final class Run<J extends StoredJob> {
  private static final Logger LOG = LoggerFactory.getLogger(Run.class);

  /// What a kind of job does in a turn.
  public interface Work<J> {
    /// Goes on from the stored position, until the job is done or the turn is over.
    void run() throws InterruptedException;

    /// The job with its next heartbeat, and any progress that is not stored yet.
    ///
    /// @param worker empty at the end of the turn
    J beat(J stored, String worker);

    /// Hears that the work has gone on for another beat.
    default void lasted(int beats) throws InterruptedException {}
  }

  private final StoredDocument<J> store;
  private final String worker;
  private final Duration beat;
  private volatile J job;

  /// Whether somebody else has stopped or taken the job.
  private volatile boolean isLost;

  Run(StoredDocument<J> store, J taken, Duration beat) {
    this.store = store;
    this.worker = taken.worker();
    this.beat = beat;
    this.job = taken;
  }

  /// As this run has stored it last.
  public J job() {
    return job;
  }

  /// Stores progress that the work must not pass before it is durable.
  ///
  /// @throws Failure `RIVAL` if the job is no longer ours
  @CanIgnoreReturnValue
  public synchronized J save(UnaryOperator<J> change) throws InterruptedException {
    Optional<J> stored =
        JobStore.update(
            store,
            old -> {
              isLost = old.filter(this::isOurs).isEmpty();
              return isLost ? Optional.empty() : old.map(change);
            });
    if (isLost) {
      throw new Failure(Failure.Kind.RIVAL, "another machine works on the same job");
    }
    job = stored.orElseThrow();
    return job;
  }

  private boolean isOurs(J stored) {
    return stored.isRunning() && stored.worker().equals(worker);
  }

  private boolean isHeld() {
    return !isLost && isOurs(job);
  }

  /// Does the work, gives the job back, and throws what the work has thrown.
  ///
  /// @return false if the job was lost before that
  @CanIgnoreReturnValue
  public boolean perform(String name, Work<J> work) throws InterruptedException {
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              work.run();
              return true;
            });
    Thread working = Thread.ofVirtual().name(name).start(task);
    try {
      for (int beats = 1; isHeld(); beats++) {
        boolean hasEnded = working.join(beat);
        try {
          if (!hasEnded) {
            work.lasted(beats);
          }
          beat(work, hasEnded ? "" : worker);
        } catch (Failure failure) {
          LOG.debug("{}: cannot store the progress", name, failure);
          if (isLost || task.state() == Future.State.FAILED) {
            break;
          }
          Thread.sleep(beat);
        }
      }
      return (!isLost || task.state() == Future.State.FAILED) && task.get();
    } catch (ExecutionException e) {
      Throwable cause = task.exceptionNow();
      Throwables.throwIfInstanceOf(cause, InterruptedException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(e);
    } finally {
      working.interrupt();
    }
  }

  private synchronized void beat(Work<J> work, String next) throws InterruptedException {
    if (isHeld()) {
      save(stored -> work.beat(stored, next));
    }
  }
}
