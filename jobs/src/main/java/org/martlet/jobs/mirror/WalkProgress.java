package org.martlet.jobs.mirror;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.protocol.RowClocks;

/// How far a walk has got.
///
/// @param name with `version`, the last row that is counted
/// @param changed what it has sent; in a comparison, what the destination has changed or removed
/// @param unlisted findings beyond the list
/// @param findings what must be tried again; in a comparison, what differs
/// @param report only in a comparison
record WalkProgress(
    Phase phase,
    String name,
    String version,
    long seen,
    long changed,
    long unlisted,
    List<MirrorFinding> findings,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ReportProgress> report) {
  static final WalkProgress START =
      new WalkProgress(Phase.NEW, "", "", 0, 0, 0, List.of(), Optional.empty());

  enum Phase {
    NEW,
    LISTING,
    LISTED,
    DONE
  }

  WalkProgress in(Phase next) {
    return new WalkProgress(next, name, version, seen, changed, unlisted, findings, report);
  }

  WalkProgress past(List<RowClocks> page) {
    return new WalkProgress(
        phase,
        page.getLast().name(),
        page.getLast().version().toString(),
        seen + page.size(),
        changed,
        unlisted,
        findings,
        report);
  }

  WalkProgress with(long moreChanged, Optional<ReportProgress> next) {
    return new WalkProgress(
        phase, name, version, seen, changed + moreChanged, unlisted, findings, next);
  }

  ReportProgress reported() {
    return report.orElse(ReportProgress.START);
  }

  WalkProgress with(List<MirrorFinding> all) {
    List<MirrorFinding> listed = all.stream().limit(MirrorFinding.MAX_LISTED).toList();
    return new WalkProgress(
        phase, name, version, seen, changed, unlisted + all.size() - listed.size(), listed, report);
  }

  long problems() {
    return unlisted + findings.size();
  }
}
