package org.martlet.common.budget;

/// Finds the share of a disk's time that background work can take before clients notice it.
///
/// The yardstick is the slowest of the last 64 to 128 operations of clients that met no background
/// work: about their 99th percentile. An operation that met some, and took half as long again,
/// halves the share. Every other one adds a little, so that the share settles where a few in a
/// thousand are late.
///
/// - Threads: not safe.
final class ClientLatency {
  /// Leaves operations that meet no background work, for the yardstick.
  private static final double MOST = 0.75;

  private static final double FIRST = 0.25;
  private static final double LEAST = 0.01;
  private static final double GROWTH = 0.001;
  private static final double LATE = 1.5;
  private static final int WINDOW = 64;

  private double share = FIRST;
  private long slowest;
  private long slowestBefore;
  private int seen;

  /// Notes an operation that met no background work.
  void alone(long nanos) {
    slowest = Math.max(slowest, nanos);
    if (++seen == WINDOW) {
      slowestBefore = slowest;
      slowest = 0;
      seen = 0;
    }
    grow();
  }

  /// Notes an operation that met background work, or queued behind one that did.
  void disturbed(long nanos) {
    if (nanos > LATE * Math.max(slowest, slowestBefore)) {
      share = Math.max(LEAST, share / 2);
    } else {
      grow();
    }
  }

  private void grow() {
    share = Math.min(MOST, share + GROWTH);
  }

  /// Over 0, under 1.
  double share() {
    return share;
  }
}
