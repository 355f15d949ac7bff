package org.martlet.jobs.imports;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.martlet.common.job.JobStatus;
import org.martlet.jobs.Progress.Amount;
import org.martlet.storageservice.container.FewAtOnce;

/// The present or last pass of an import. Amounts count versions and delete markers as objects.
///
/// @param pass tells it from other passes
/// @param total grows until `counted`
/// @param waiting why it cannot go on; or empty
/// @param proxies how many work on it
public record ImportStatus(
    String remote,
    long pass,
    Purpose purpose,
    Selection selection,
    JobStatus.State state,
    Limits limits,
    boolean counted,
    Amount total,
    Tally tally,
    Optional<Long> secondsLeft,
    String waiting,
    int proxies) {
  private static final long SAMPLE_MILLIS = 4000;
  private static final int READ_AT_ONCE = 16;

  static ImportStatus of(ImportStore store, ImportJob job) throws InterruptedException {
    ImportJob.Pass pass = job.pass();
    List<NameRange> open =
        FewAtOnce.found(
            job.ranges().open().keySet(),
            READ_AT_ONCE,
            number -> store.range(pass.number(), number).read());
    Tally tally =
        open.stream()
            .map(NameRange::tally)
            .reduce(job.ranges().tally(), Tally::plus)
            .naming(ImportJob.NAMED_FINDINGS);
    String waiting =
        Stream.concat(Stream.of(job.count().waiting()), open.stream().map(NameRange::waiting))
            .filter(reason -> !reason.isEmpty() && job.hasWork())
            .findFirst()
            .orElse("");
    boolean counted = job.count().after().isEmpty();
    JobStatus.State state = state(job, waiting);
    return new ImportStatus(
        store.remote(),
        pass.number(),
        pass.purpose(),
        pass.selection(),
        state,
        job.pace().limits(),
        counted,
        job.isDone() ? tally.seen() : job.count().total(),
        tally,
        counted && state == JobStatus.State.RUNNING
            ? estimate(job, tally.seen(), store.clock().millis())
            : Optional.empty(),
        waiting,
        job.hasWork() ? job.proxies() : 0);
  }

  private static JobStatus.State state(ImportJob job, String waiting) {
    if (job.isDone()) {
      return job.ranges().tally().problems() == 0 ? JobStatus.State.DONE : JobStatus.State.FAILED;
    }
    if (job.pace().paused()) {
      return JobStatus.State.PAUSED;
    }
    return waiting.isEmpty() ? JobStatus.State.RUNNING : JobStatus.State.WAITING;
  }

  private static Optional<Long> estimate(ImportJob job, Amount seen, long now) {
    ToLongFunction<Amount> effort =
        job.pass().purpose() == Purpose.VERIFY ? Amount::objects : Cutter::effort;
    long made = effort.applyAsLong(seen) - effort.applyAsLong(job.pace().seen());
    long left = Math.max(0, effort.applyAsLong(job.count().total()) - effort.applyAsLong(seen));
    long millis = now - job.pace().since();
    return made <= 0 || millis < SAMPLE_MILLIS
        ? Optional.empty()
        : Optional.of(Math.round(millis / 1000.0 * left / made));
  }

  public boolean hasEnded() {
    return state == JobStatus.State.DONE || state == JobStatus.State.FAILED;
  }

  /// What it does or has done, in a few words.
  public String activity() {
    return switch (purpose) {
      case COPY, REPAIR -> hasEnded() ? "copied" : "copying";
      case REPAIR_ENDED -> hasEnded() ? "repaired" : "repairing";
      case VERIFY -> hasEnded() ? "verified" : "verifying";
      case VERIFY_BYTES -> (hasEnded() ? "verified" : "verifying") + " byte by byte";
      case END -> "ended";
    };
  }
}
