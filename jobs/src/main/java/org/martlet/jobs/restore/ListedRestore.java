package org.martlet.jobs.restore;

import java.util.Objects;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;

/// A restore that has not ended, in the operators' list.
record ListedRestore(RestoreStore store, RestoreJob seen, Runnable wake) implements ListedJob {

  @Override
  public JobStatus status() {
    Restore restore = seen.last();
    RestoreTally tally = restore.progress().tally();
    JobStatus.State active =
        restore.note().isEmpty() ? JobStatus.State.RUNNING : JobStatus.State.WAITING;
    return new JobStatus(
        String.join("/", RestoreJobs.KIND, seen.account(), seen.bucket()),
        seen.isRunning() ? active : JobStatus.State.PAUSED,
        new JobStatus.Figures("objects", tally.examined(), null, tally.failed(), null),
        restore.note(),
        new Rate(null, seen.objectsPerSecond(), null),
        new JobStatus.Controls(
            restore.state() == Restore.State.CANCELLING
                ? JobStatus.Control.impossible("it is being cancelled")
                : JobStatus.Control.lasts("until you resume it, also across restarts"),
            JobStatus.Control.lasts("also for the next restores of this bucket")));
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
