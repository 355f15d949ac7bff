package org.martlet.common.fsck;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.martlet.common.job.JobStatus;

/// The state of a check.
///
/// - Shape: as JSON, `docs/run/recover.md`.
///
/// @param begun in milliseconds since the epoch; it tells one check from the next
/// @param note what it does or waits for
public record FsckReport(
    FsckOrder order, long begun, JobStatus.State state, String note, Results results) {
  /// @param records the stored versions that were checked
  /// @param rows the listed versions that were checked
  /// @param bytes that were read
  /// @param findings the first of those that `counts` has
  /// @param silent the devices without which some of it was checked
  public record Results(
      long records,
      long rows,
      long fragments,
      long bytes,
      Map<FsckFinding.Kind, Long> counts,
      List<FsckFinding> findings,
      List<String> silent) {
    public static final Results NONE = new Results(0, 0, 0, 0, Map.of(), List.of(), List.of());

    public long damaged() {
      return Maps.filterKeys(counts, FsckFinding.Kind::isDamage).values().stream()
          .reduce(0L, Long::sum);
    }
  }

  public boolean hasEnded() {
    return state == JobStatus.State.DONE || state == JobStatus.State.FAILED;
  }

  /// See [FsckOrder#renamed].
  public FsckReport renamed(UnaryOperator<String> names) {
    List<FsckFinding> findings =
        results.findings.stream()
            .map(
                one ->
                    new FsckFinding(
                        one.kind(),
                        names.apply(one.account()),
                        one.bucket(),
                        one.name(),
                        one.version()))
            .toList();
    return new FsckReport(
        order.renamed(names),
        begun,
        state,
        note,
        new Results(
            results.records,
            results.rows,
            results.fragments,
            results.bytes,
            results.counts,
            findings,
            results.silent));
  }
}
