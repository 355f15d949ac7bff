package org.martlet.jobs.mirror;

import java.time.Instant;
import java.util.Optional;

/// How far a comparison has got with what it names beside its first findings. Earlier releases
/// refuse a walk with further fields, so it is stored apart.
///
/// @param started tells the comparison
/// @param at the position that the counts belong to. A turn goes on from there
/// @param pages the stored [FindingsPage]s
/// @param leftOut versions that differ as the rules or the destination's settings ask
/// @param outside rows whose names no rule concerns
/// @param there where it goes on in the destination's listing; empty after the end of that
record ReportProgress(
    Instant started,
    WalkProgress at,
    int pages,
    long leftOut,
    long outside,
    Optional<String> there) {
  static ReportProgress empty(MirrorWalk walk) {
    return new ReportProgress(walk.plan().started(), walk.progress(), 0, 0, 0, Optional.of(""));
  }
}
