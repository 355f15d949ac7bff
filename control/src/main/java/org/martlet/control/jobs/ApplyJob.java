package org.martlet.control.jobs;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.JobStatus.Control;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.job.StoredJobs;
import org.martlet.control.cluster.Progress;
import org.martlet.control.cluster.ProgressBoard;

/// `martlet cluster apply`, while it runs. What a stopped one leaves is a problem of the status.
public record ApplyJob(ProgressBoard board, InstantSource clock) implements StoredJobs {
  public static final String NAME = "apply";
  private static final JobStatus.Controls CONTROLS =
      new JobStatus.Controls(
          Control.impossible("repair moves its data; pause that"),
          Control.impossible("repair moves its data; set the rate of that"));

  @Override
  public List<ListedJob> list() {
    return find(NAME).stream().toList();
  }

  @Override
  public Optional<ListedJob> find(String name) {
    return board
        .latest(clock.instant())
        .filter(progress -> name.equals(NAME) && progress.state() == Progress.State.RUNNING)
        .map(progress -> () -> status(progress));
  }

  private static JobStatus status(Progress progress) {
    Progress.Figures now = progress.figures();
    return new JobStatus(
        NAME,
        JobStatus.State.RUNNING,
        new JobStatus.Figures(
            JobStatus.Figures.BYTES,
            now.copied(),
            Math.max(0, now.bytes() - now.copied()),
            0,
            now.secondsLeft() > 0 ? (Long) now.secondsLeft() : null),
        "step %d of %d%s"
            .formatted(
                now.step(),
                now.steps(),
                progress.reasons().stream().findFirst().map("; "::concat).orElse("")),
        Rate.NONE,
        CONTROLS);
  }
}
