package org.martlet.clusterclient.backend;

import java.time.Duration;

/// Decides when a slow read may ask one more device, so that one slow disk does not make clients
/// wait.
///
/// The delay follows the 95th percentile of the time to the first byte, between two bounds. It is a
/// running estimate: a slower read raises it by 19 steps, and a faster one lowers it by one. A
/// budget allows this for about one request in twenty, so that a cluster that is slow as a whole
/// does not get twice the work.
///
/// Threads: any.
public final class Hedging {
  private static final double COST = 20;
  private static final double BUDGET_MAX = 10 * COST;
  private static final double STEP = 0.005;

  /// The first delay is a guess. So each of the first reads that is far below it lowers it by a
  /// leap.
  private static final int FIRST_READS = 64;

  private static final double LEAP = 0.75;

  private final double minNanos;
  private final double maxNanos;
  private double delayNanos;
  private long observed;
  private double budget = BUDGET_MAX;
  private long sent;
  private long denied;

  /// @param min the shortest delay
  /// @param max the longest delay, and the first
  public Hedging(Duration min, Duration max) {
    if (!min.isPositive() || min.compareTo(max) > 0) {
      throw new IllegalArgumentException("not 0 < min <= max: " + min + ", " + max);
    }
    this.minNanos = min.toNanos();
    this.maxNanos = max.toNanos();
    this.delayNanos = maxNanos;
  }

  /// How long a read waits for its first device now.
  public synchronized Duration delay() {
    return Duration.ofNanos((long) delayNanos);
  }

  /// Notes how long a device took.
  public synchronized void observe(long nanos) {
    double step = STEP * delayNanos;
    boolean leaps = observed++ < FIRST_READS && nanos < delayNanos / 2;
    double lower = leaps ? delayNanos * LEAP : delayNanos - step;
    double moved = nanos > delayNanos ? delayNanos + 19 * step : lower;
    delayNanos = Math.clamp(moved, minNanos, maxNanos);
    budget = Math.min(BUDGET_MAX, budget + 1);
  }

  /// Takes one extra request from the budget, if there is one.
  public synchronized boolean takeBudget() {
    if (budget < COST) {
      denied++;
      return false;
    }
    budget -= COST;
    sent++;
    return true;
  }

  /// Counts an extra request that needs no budget: a read of a majority asks each primary once.
  synchronized void count() {
    sent++;
  }

  /// Extra requests since the start.
  public synchronized long sent() {
    return sent;
  }

  /// How many extra requests the budget refused since the start.
  public synchronized long denied() {
    return denied;
  }
}
