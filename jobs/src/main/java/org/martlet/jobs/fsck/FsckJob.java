package org.martlet.jobs.fsck;

import org.martlet.common.fsck.FsckReport;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.Rate;
import org.martlet.jobs.StoredJob;

/// A check as it is stored.
///
/// @param rate its limits of bytes and objects
record FsckJob(FsckReport report, Position position, Rate rate, String worker, long beat)
    implements StoredJob {
  @Override
  public boolean isRunning() {
    return report.state() == JobStatus.State.RUNNING || report.state() == JobStatus.State.WAITING;
  }

  FsckJob heldBy(String next) {
    return new FsckJob(report, position, rate, next, beat + 1);
  }

  FsckJob in(JobStatus.State state) {
    return new FsckJob(
        new FsckReport(report.order(), report.begun(), state, report.note(), report.results()),
        position,
        rate,
        "",
        beat + 1);
  }

  FsckJob limitedTo(Rate other) {
    return new FsckJob(report, position, other, worker, beat + 1);
  }
}
