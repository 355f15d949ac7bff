package org.martlet.jobs.imports;

import java.util.Optional;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;

/// An import in the operators' list, as it was read.
record ListedImport(RemoteImport of, ImportStatus seen) implements ListedJob {
  @Override
  public JobStatus status() {
    long done = seen.tally().seen().objects();
    JobStatus.Control ended = JobStatus.Control.impossible("it has ended");
    return new JobStatus(
        ImportJobs.KIND + "/" + seen.remote(),
        seen.state(),
        new JobStatus.Figures(
            "objects",
            done,
            seen.counted() && !seen.hasEnded()
                ? (Long) Math.max(0, seen.total().objects() - done)
                : null,
            seen.tally().problems(),
            seen.secondsLeft().orElse(null)),
        note(),
        new Rate(seen.limits().bytesPerSecond(), seen.limits().objectsPerSecond(), null),
        seen.hasEnded()
            ? new JobStatus.Controls(ended, ended)
            : new JobStatus.Controls(
                JobStatus.Control.UNTIL_RESUMED,
                JobStatus.Control.lasts("until the import ends, also across restarts")));
  }

  private String note() {
    if (!seen.waiting().isEmpty()) {
      return seen.waiting();
    }
    boolean isOpen = seen.hasEnded() && !seen.purpose().isAfterEnd();
    return seen.tally().findings().stream()
        .findFirst()
        .map(Finding::inWords)
        .orElse(seen.activity() + (isOpen ? "; open until 'martlet import finish'" : ""));
  }

  @Override
  public void pause() throws InterruptedException {
    of.steer(seen, true, Limits.LimitChange.NONE);
  }

  /// One that has failed starts again.
  @Override
  public void resume() throws InterruptedException {
    if (seen.state() == JobStatus.State.FAILED) {
      of.start(seen.purpose(), seen.selection(), Limits.LimitChange.NONE);
    } else {
      of.steer(seen, false, Limits.LimitChange.NONE);
    }
  }

  @Override
  public void limit(Rate rate) throws InterruptedException {
    of.steer(
        seen,
        seen.state() == JobStatus.State.PAUSED,
        new Limits.LimitChange(
            Optional.empty(),
            Optional.ofNullable(rate.bytesPerSecond()),
            Optional.ofNullable(rate.objectsPerSecond())));
  }
}
