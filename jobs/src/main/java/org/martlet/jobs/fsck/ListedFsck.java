package org.martlet.jobs.fsck;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.function.UnaryOperator;
import org.martlet.common.fsck.Fsck;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.JobStore;
import org.martlet.storageservice.StoredDocument;

/// A check in the operators' list. It stays there with its result.
record ListedFsck(Fsck checks, StoredDocument<FsckJob> store, FsckJob seen, Runnable wake)
    implements ListedJob {
  @Override
  public JobStatus status() {
    FsckReport report = seen.report();
    FsckReport.Results results = report.results();
    JobStatus.Control control =
        report.hasEnded()
            ? JobStatus.Control.impossible("it has ended")
            : JobStatus.Control.lasts("until you change it, also across restarts");
    return new JobStatus(
        Fsck.KIND + report.order().scope().map(ObjectPath::toString).orElse(""),
        report.state(),
        new JobStatus.Figures(
            "items",
            results.records() + results.rows() + results.fragments(),
            null,
            results.damaged(),
            null),
        report.hasEnded() ? result(results) : report.note(),
        seen.rate(),
        new JobStatus.Controls(control, control));
  }

  private String result(FsckReport.Results results) {
    return results.findings().stream()
            .min(Comparator.comparing(FsckFinding::kind))
            .filter(one -> one.kind().isDamage() || one.kind() == Kind.UNCHECKED)
            .map(FsckFinding::inWords)
            .orElse("no damage")
        + ", as of "
        + LocalDate.ofInstant(Instant.ofEpochMilli(seen.report().begun()), ZoneOffset.UTC);
  }

  @Override
  public void pause() throws InterruptedException {
    change(job -> job.in(JobStatus.State.PAUSED));
  }

  /// One that has found damage starts again.
  @Override
  public void resume() throws InterruptedException {
    if (seen.report().hasEnded()) {
      checks.start(seen.report().order());
    } else {
      change(job -> job.in(JobStatus.State.RUNNING));
    }
  }

  @Override
  public void limit(Rate rate) throws InterruptedException {
    change(job -> job.limitedTo(rate));
  }

  private void change(UnaryOperator<FsckJob> change) throws InterruptedException {
    JobStore.update(store, old -> old.filter(job -> !job.report().hasEnded()).map(change));
    wake.run();
  }
}
