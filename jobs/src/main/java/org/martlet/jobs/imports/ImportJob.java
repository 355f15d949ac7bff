package org.martlet.jobs.imports;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.model.ObjectPath;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.StoredJob;

/// The present or last pass over a remote's buckets, as it is stored. Its worker is the [Cutter].
///
/// - Invariant: each range is in one place: not yet handed out, open, or in the tally.
/// - Shape: `docs/internals/disk-format.md`, "The job of an import".
record ImportJob(Pass pass, Pace pace, Count count, Ranges ranges, String worker, long beat)
    implements StoredJob {
  static final int NAMED_FINDINGS = 10;
  private static final int MAX_OPEN = 128;

  /// @param number greater than that of every earlier pass
  /// @param outdated whether buckets of its selection were opened since it began
  /// @param checksContent false if a release has begun it that verified only attributes. Proxies
  ///     of that release do not know the field, and so leave later passes alone
  /// @param doubted buckets that have failed a comparison of bytes, and have passed none since
  /// @param pruned buckets whose leftovers it removes
  record Pass(
      long number,
      Purpose purpose,
      Selection selection,
      boolean outdated,
      @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean checksContent,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Selection> doubted,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Selection> pruned) {
    boolean readsAllOf(ObjectPath bucket) {
      return purpose == Purpose.VERIFY_BYTES
          || doubted.filter(some -> some.has(bucket)).isPresent();
    }
  }

  /// @param since when it was set, in milliseconds of the epoch; only for the estimate
  /// @param seen until then
  record Pace(Limits limits, boolean paused, long since, Amount seen) {}

  /// @param after where the next range begins; empty if all are cut
  /// @param waiting why the source cannot be listed; or empty
  record Count(Optional<Position> after, long ranges, Amount total, String waiting) {}

  /// @param next the first that is not handed out
  /// @param open for each, a random name of the proxy that had it last
  /// @param tally of those that are done
  record Ranges(long next, SortedMap<Long, String> open, Tally tally) {}

  static ImportJob of(Pass pass, Limits limits, Instant now) {
    return new ImportJob(
        pass,
        new Pace(limits, false, now.toEpochMilli(), Amount.ZERO),
        new Count(Optional.of(Position.START), 0, Amount.ZERO, ""),
        new Ranges(
            0,
            new TreeMap<>(),
            pass.purpose == Purpose.VERIFY && pass.doubted.isPresent()
                ? Tally.noting(
                    "All bytes are read of the buckets that have failed a comparison of bytes before.")
                : Tally.ZERO),
        "",
        0);
  }

  /// Whether the cutter has work.
  @Override
  public boolean isRunning() {
    return !pace.paused && count.after.isPresent();
  }

  boolean isDone() {
    return count.after.isEmpty() && ranges.next == count.ranges && ranges.open.isEmpty();
  }

  boolean hasSucceeded() {
    return isDone() && ranges.tally.problems() == 0;
  }

  boolean hasWork() {
    return !pace.paused && !isDone();
  }

  /// The [Pass#doubted] of the next pass. Its sample could miss what this one has found.
  ///
  /// @param found also by the open ranges
  Optional<Selection> doubtedAfter(Tally found) {
    if (found.counts().damaged() > 0
        || (pass.purpose == Purpose.VERIFY_BYTES && found.problems() > 0)) {
      Selection failed = found.bucketsWithProblems().orElse(pass.selection);
      return Optional.of(pass.doubted.map(failed::and).orElse(failed));
    }
    boolean hasPassed = pass.purpose.verifies() && hasSucceeded() && !pass.outdated;
    return pass.doubted.filter(some -> !(hasPassed && pass.selection.covers(some)));
  }

  int proxies() {
    return Set.copyOf(ranges.open.values()).size();
  }

  ImportJob heldBy(String other) {
    return new ImportJob(pass, pace, count, ranges, other, beat + 1);
  }

  ImportJob at(Pace other) {
    return new ImportJob(pass, other, count, ranges, other.paused ? "" : worker, beat);
  }

  ImportJob outdated() {
    return new ImportJob(
        new Pass(
            pass.number,
            pass.purpose,
            pass.selection,
            true,
            pass.checksContent,
            pass.doubted,
            pass.pruned),
        pace,
        count,
        ranges,
        worker,
        beat);
  }

  ImportJob counted(Count other) {
    return new ImportJob(pass, pace, other, ranges, worker, beat);
  }

  ImportJob waitingFor(String reason) {
    return counted(new Count(count.after, count.ranges, count.total, reason));
  }

  boolean hasRangeFor(String proxy) {
    return !pace.paused
        && ranges.next < count.ranges
        && ranges.open.size() < MAX_OPEN
        && (ranges.open.containsValue(proxy) || proxies() < pace.limits.proxies());
  }

  /// @param range the next one, or an open one
  ImportJob giving(long range, String proxy) {
    SortedMap<Long, String> open = new TreeMap<>(ranges.open);
    open.put(range, proxy);
    return with(new Ranges(Math.max(ranges.next, range + 1), open, ranges.tally));
  }

  /// Empty if the range is counted already.
  Optional<ImportJob> closing(long range, Tally result) {
    SortedMap<Long, String> open = new TreeMap<>(ranges.open);
    return Optional.ofNullable(open.remove(range))
        .map(
            proxy ->
                with(
                    new Ranges(
                        ranges.next, open, ranges.tally.plus(result).naming(NAMED_FINDINGS))));
  }

  private ImportJob with(Ranges other) {
    return new ImportJob(pass, pace, count, other, worker, beat);
  }
}
