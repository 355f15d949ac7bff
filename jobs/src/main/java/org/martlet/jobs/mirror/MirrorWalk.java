package org.martlet.jobs.mirror;

import java.time.Instant;
import java.util.Optional;
import org.martlet.jobs.StoredJob;

/// The present or last walk of a mirror, as it is stored.
///
/// - Shape: `docs/internals/disk-format.md`, "The walk of a mirror".
///
/// @param openSince when the first walk began that no complete one has followed
record MirrorWalk(
    WalkPlan plan,
    Instant openSince,
    WalkProgress progress,
    Optional<Waiting> waiting,
    MirrorPace pace,
    String worker,
    long beat)
    implements StoredJob {
  /// Why the last turn could not go on.
  record Waiting(String reason, int turns, Instant until) {}

  static MirrorWalk of(WalkPlan plan) {
    return new MirrorWalk(
        plan, plan.started(), WalkProgress.START, Optional.empty(), MirrorPace.FREE, "", 0);
  }

  /// What has failed stays due.
  MirrorWalk followedBy(WalkPlan next) {
    boolean isAfresh = isDone() || next.mirror().round() != plan.mirror().round();
    return new MirrorWalk(
        next,
        isAfresh ? next.started() : openSince,
        WalkProgress.START.with(progress.findings()),
        isAfresh ? Optional.empty() : waiting,
        pace,
        "",
        beat + 1);
  }

  boolean isDone() {
    return progress.phase() == WalkProgress.Phase.DONE;
  }

  /// A new gap lets such a walk end first. Otherwise frequent gaps would keep it from the last
  /// names.
  boolean isMidway() {
    return progress.phase() == WalkProgress.Phase.LISTING && progress.seen() > 0;
  }

  String waitsFor() {
    return waiting.map(Waiting::reason).orElse("");
  }

  @Override
  public boolean isRunning() {
    return !isDone() && !pace.paused();
  }

  MirrorWalk at(WalkProgress made, Optional<Waiting> obstacle, String by) {
    return new MirrorWalk(plan, openSince, made, obstacle, pace, by, beat + 1);
  }

  /// Takes it from its worker, and ends its wait.
  MirrorWalk with(MirrorPace other) {
    return new MirrorWalk(plan, openSince, progress, Optional.empty(), other, "", beat + 1);
  }
}
