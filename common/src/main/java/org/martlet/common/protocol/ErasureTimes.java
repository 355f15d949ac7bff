package org.martlet.common.protocol;

import java.time.Duration;

/// The table `[erasure]` of `cluster.toml`: when fragments that no record names may be removed.
///
/// @param commitWindow how long after the end of an upload its record can be written
/// @param grace the time between the two denials after which a fragment goes
/// @param sweepInterval the pause between two scans of all fragments of a device
/// @param sweepIntervalMax up to which that pause grows on a device with many fragments
/// @param keepUnreferenced how long scans keep fragments, parts and segments while there is room
public record ErasureTimes(
    Duration commitWindow,
    Duration grace,
    Duration sweepInterval,
    Duration sweepIntervalMax,
    Duration keepUnreferenced) {
  public static final ErasureTimes DEFAULT =
      new ErasureTimes(
          Duration.ofMinutes(5),
          Duration.ofMinutes(1),
          Duration.ofDays(1),
          Duration.ofDays(30),
          Duration.ofDays(7));

  /// With a pause that does not grow, and scans that keep nothing.
  public ErasureTimes(Duration commitWindow, Duration grace, Duration sweepInterval) {
    this(commitWindow, grace, sweepInterval, sweepInterval, Duration.ZERO);
  }

  public ErasureTimes {
    check("commit_window", commitWindow);
    check("grace", grace);
    check("sweep_interval", sweepInterval);
    check("sweep_interval_max", sweepIntervalMax);
    if (!keepUnreferenced.isZero()) {
      check("keep_unreferenced", keepUnreferenced);
    }
  }

  /// How long a denial justifies an order to drop, from the start of its round.
  public Duration denialLife() {
    return grace.multipliedBy(3);
  }

  /// How long a device keeps a pinned body. It outlasts the check that has pinned it, which has one
  /// `grace`, and then every denial from before the merge, with one `grace` to spare.
  public Duration pinLife() {
    return denialLife().plus(grace.multipliedBy(2));
  }

  private static void check(String key, Duration time) {
    if (!time.isPositive() || time.compareTo(Duration.ofDays(365)) > 0) {
      throw new IllegalArgumentException(key + " must be more than 0, and at most 365 d");
    }
  }
}
