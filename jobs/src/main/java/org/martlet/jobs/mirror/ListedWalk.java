package org.martlet.jobs.mirror;

import static java.util.Objects.requireNonNull;

import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.storageservice.mirror.Mirrors.Listed;

/// A walk in the operators' list, as it was read.
record ListedWalk(WalkStore store, Listed of, WalkStore.Purpose purpose, MirrorWalk seen)
    implements ListedJob {
  @Override
  public JobStatus status() {
    JobStatus.State going = seen.isDone() ? JobStatus.State.IDLE : JobStatus.State.RUNNING;
    JobStatus.State state = seen.waiting().isPresent() ? JobStatus.State.WAITING : going;
    return new JobStatus(
        MirrorJobs.KIND + of.bucket() + "/" + of.id() + "/" + purpose.word(),
        seen.pace().paused() ? JobStatus.State.PAUSED : state,
        new JobStatus.Figures(
            "versions", seen.progress().seen(), null, seen.progress().problems(), null),
        seen.waiting().isPresent() ? seen.waitsFor() : "to " + seen.plan().mirror().target(),
        new Rate(seen.pace().bytesPerSecond(), seen.pace().objectsPerSecond(), null),
        new JobStatus.Controls(
            JobStatus.Control.UNTIL_RESUMED,
            JobStatus.Control.lasts("also for later walks, and across restarts")));
  }

  @Override
  public void pause() throws InterruptedException {
    set(true, seen.pace().bytesPerSecond(), seen.pace().objectsPerSecond());
  }

  @Override
  public void resume() throws InterruptedException {
    set(false, seen.pace().bytesPerSecond(), seen.pace().objectsPerSecond());
  }

  @Override
  public void limit(Rate rate) throws InterruptedException {
    set(
        seen.pace().paused(),
        requireNonNull(rate.bytesPerSecond()),
        requireNonNull(rate.objectsPerSecond()));
  }

  private void set(boolean paused, long bytes, long objects) throws InterruptedException {
    store.update(
        of,
        purpose,
        old ->
            old.map(
                walk ->
                    walk.with(
                        new MirrorPace(
                            paused && (purpose == WalkStore.Purpose.SEND || !walk.isDone()),
                            bytes,
                            objects))));
  }
}
