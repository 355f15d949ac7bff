package org.martlet.jobs.restore;

import java.util.Objects;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;

/// The last restore of a bucket, in the operators' list.
record ListedRestore(RestoreStore store, RestoreJob seen, Runnable wake) implements ListedJob {

  private static final JobStatus.Control ENDED = JobStatus.Control.impossible("it has ended");

  @Override
  public JobStatus status() {
    Restore restore = seen.last();
    RestoreTally tally = restore.progress().tally();
    boolean isCancelled = restore.state() == Restore.State.CANCELLED;
    return new JobStatus(
        String.join("/", RestoreJobs.KIND, seen.account(), seen.bucket()),
        state(),
        new JobStatus.Figures("objects", tally.examined(), null, tally.failed(), null),
        isCancelled && restore.note().isEmpty() ? "it was cancelled" : restore.note(),
        new Rate(null, seen.objectsPerSecond(), null),
        restore.hasEnded() ? new JobStatus.Controls(ENDED, ENDED) : controls());
  }

  /// It is never `FAILED`, which would offer a resume: its owner reads the report, and decides.
  private JobStatus.State state() {
    if (seen.last().hasEnded()) {
      return JobStatus.State.DONE;
    }
    if (!seen.isRunning()) {
      return JobStatus.State.PAUSED;
    }
    return seen.last().note().isEmpty() ? JobStatus.State.RUNNING : JobStatus.State.WAITING;
  }

  private JobStatus.Controls controls() {
    return new JobStatus.Controls(
        seen.last().state() == Restore.State.CANCELLING
            ? JobStatus.Control.impossible("it is being cancelled")
            : JobStatus.Control.UNTIL_RESUMED,
        JobStatus.Control.lasts("also for the next restores of this bucket"));
  }

  @Override
  public void pause() throws InterruptedException {
    turn(Restore.State.RUNNING, Restore.State.PAUSED);
  }

  @Override
  public void resume() throws InterruptedException {
    turn(Restore.State.PAUSED, Restore.State.RUNNING);
    wake.run();
  }

  private void turn(Restore.State from, Restore.State to) throws InterruptedException {
    store.steer(
        seen.last().number(),
        job -> job.last().state() == from ? job.withLast(last -> last.in(to)).heldBy("") : job);
  }

  @Override
  public void limit(Rate rate) throws InterruptedException {
    store.steer(
        seen.last().number(),
        job -> job.limitedTo(Objects.requireNonNull(rate.objectsPerSecond())));
  }
}
