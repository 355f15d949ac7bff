package org.martlet.jobs.mirror;

import java.util.List;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.protocol.RowClocks;

/// How far a walk has got.
///
/// @param name with `version`, the last row that is counted
/// @param changed what it has sent; in a comparison, what the destination has changed or removed
/// @param unlisted findings beyond the list
/// @param findings what must be tried again; in a comparison, what differs
record WalkProgress(
    Phase phase,
    String name,
    String version,
    long seen,
    long changed,
    long unlisted,
    List<MirrorFinding> findings) {
  static final WalkProgress START = new WalkProgress(Phase.NEW, "", "", 0, 0, 0, List.of());

  enum Phase {
    NEW,
    LISTING,
    LISTED,
    DONE
  }

  WalkProgress in(Phase next) {
    return new WalkProgress(next, name, version, seen, changed, unlisted, findings);
  }

  WalkProgress past(List<RowClocks> page) {
    return new WalkProgress(
        phase,
        page.getLast().name(),
        page.getLast().version().toString(),
        seen + page.size(),
        changed,
        unlisted,
        findings);
  }

  WalkProgress with(long moreChanged) {
    return new WalkProgress(phase, name, version, seen, changed + moreChanged, unlisted, findings);
  }

  WalkProgress with(List<MirrorFinding> all) {
    List<MirrorFinding> listed = all.stream().limit(MirrorFinding.MAX_LISTED).toList();
    return new WalkProgress(
        phase, name, version, seen, changed, unlisted + all.size() - listed.size(), listed);
  }

  long problems() {
    return unlisted + findings.size();
  }
}
