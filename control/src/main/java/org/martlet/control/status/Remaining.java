package org.martlet.control.status;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Words;
import org.martlet.control.status.ClusterStatus.Pass;

/// Says how much data still has to move to its place, and how long that takes.
///
/// There is an estimate only while devices give away partitions: these have similar sizes, and all
/// take the same way. To compare partitions takes longer the more they differ, which nobody knows
/// before.
final class Remaining {
  private static final String MOVING = "handoffs";

  /// Reasons for which replication is slow. The measured speed includes them already.
  private static final Set<String> SLOW =
      Set.of(
          "the budget of bytes is used up",
          "the budget of requests is used up",
          "it gives way to clients");

  /// With fewer partitions behind it, an estimate would be a guess.
  private static final int ENOUGH = 10;

  private Remaining() {}

  static ClusterStatus.Remaining of(List<Pass> passes) {
    List<Pass> moving = passes.stream().filter(pass -> pass.handoffPartitions() > 0).toList();
    if (moving.isEmpty()) {
      boolean known = passes.stream().allMatch(pass -> pass.number() > 0);
      return new ClusterStatus.Remaining(
          known
              ? "No device has data that belongs elsewhere."
              : "Some devices have not looked yet what has to move.",
          0,
          0,
          null);
    }
    long left = moving.stream().mapToLong(Pass::handoffPartitions).sum();
    long done =
        moving.stream().filter(pass -> pass.phase().equals(MOVING)).mapToLong(Pass::done).sum();
    Long seconds = seconds(moving);
    return new ClusterStatus.Remaining(
        Words.count(left, "partition has", "partitions have")
            + " to move to another device"
            + (seconds == null ? "." : ": " + Words.roughly(seconds) + " left."),
        done,
        left,
        seconds);
  }

  /// The time until the last device is done; null if that would be a guess.
  private static @Nullable Long seconds(List<Pass> moving) {
    long most = 0;
    for (Pass pass : moving) {
      Long seconds = pass.etaSeconds();
      if (seconds == null
          || pass.done() < ENOUGH
          || !pass.phase().equals(MOVING)
          || !SLOW.containsAll(pass.waiting())) {
        return null;
      }
      most = Math.max(most, seconds);
    }
    return most;
  }
}
