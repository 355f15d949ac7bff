package org.martlet.control.status;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Words;

/// The rates between two samples. A counter that went back, because its server was restarted,
/// counts as zero.
///
/// @param objects how many more objects devices have, including all copies; may be negative
/// @param written bytes for users, including all copies
/// @param replicated bytes that were sent to other devices
/// @param outbox how many more listing updates are delayed; may be negative
public record Rates(
    double seconds, double objects, double written, double replicated, double outbox) {

  /// @return null if there is no earlier sample, or no time in between
  public static @Nullable Rates between(@Nullable ClusterStatus before, ClusterStatus now) {
    if (before == null) {
      return null;
    }
    double seconds =
        Duration.between(Instant.parse(before.time()), Instant.parse(now.time())).toMillis() / 1e3;
    if (seconds <= 0) {
      return null;
    }
    return new Rates(
        seconds,
        (objects(now) - objects(before)) / seconds,
        Math.max(0, written(now) - written(before)) / seconds,
        Math.max(0, replicated(now) - replicated(before)) / seconds,
        (now.outbox().due() - before.outbox().due()) / seconds);
  }

  private static double objects(ClusterStatus status) {
    return status.devices().stream().mapToDouble(ClusterStatus.Device::objects).sum();
  }

  private static double written(ClusterStatus status) {
    return status.devices().stream().mapToDouble(ClusterStatus.Device::writtenBytes).sum();
  }

  private static double replicated(ClusterStatus status) {
    return status.replication().stream().mapToDouble(ClusterStatus.Pass::movedBytes).sum();
  }

  public String text() {
    return "%+.1f replicas/s, %s/s written for users, %s/s replicated, listing updates due %+.1f/s"
        .formatted(
            objects, Words.size(Math.round(written)), Words.size(Math.round(replicated)), outbox);
  }
}
