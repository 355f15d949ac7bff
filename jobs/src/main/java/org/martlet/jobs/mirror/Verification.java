package org.martlet.jobs.mirror;

import java.time.Instant;
import java.util.List;
import org.martlet.common.json.OrEmpty;
import org.martlet.common.mirror.MirrorFinding;

/// The present or last comparison of a mirror's two sides.
///
/// @param waiting why it cannot go on; or empty
/// @param seen rows of the source: versions, delete markers and removals
/// @param changedThere what the destination has removed, or has in a later state
/// @param problems what is missing there, differs, or could not be compared
/// @param findings the first 100 of those
/// @param leftOut what differs as the rules or the destination's settings ask
/// @param outside the rows of `seen` whose names no rule concerns. They are not compared
/// @param pages of the report, which names all further differences
public record Verification(
    Instant started,
    boolean done,
    String waiting,
    long seen,
    long changedThere,
    long problems,
    List<MirrorFinding> findings,
    @OrEmpty long leftOut,
    @OrEmpty long outside,
    @OrEmpty int pages) {
  static Verification of(MirrorWalk walk, ReportProgress report) {
    WalkProgress made = walk.progress();
    return new Verification(
        walk.plan().started(),
        walk.isDone(),
        walk.pace().paused() ? "It is paused." : walk.waitsFor(),
        made.seen(),
        made.changed(),
        made.problems(),
        made.findings(),
        report.leftOut(),
        report.outside(),
        report.pages());
  }
}
