package org.martlet.launcher.store.world;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/// The time of all machines. It runs as real time does, and it leaps.
public final class Time implements InstantSource {
  private final Instant origin = Instant.now();
  private final long started = System.nanoTime();
  private final PriorityQueue<Long> sleepers = new PriorityQueue<>();
  private volatile long leaps;

  long nanos() {
    return System.nanoTime() - started + leaps;
  }

  @Override
  public Instant instant() {
    return origin.plusNanos(nanos());
  }

  synchronized void leap(Duration time) {
    leaps += time.toNanos();
    notifyAll();
  }

  synchronized void sleep(Duration time) throws InterruptedException {
    Long end = nanos() + time.toNanos();
    sleepers.add(end);
    try {
      while (nanos() < end) {
        TimeUnit.NANOSECONDS.timedWait(this, end - nanos());
      }
    } finally {
      sleepers.remove(end);
    }
  }

  /// Leaps to the end of the next sleep, if anybody sleeps.
  synchronized void skipSleep() {
    if (!sleepers.isEmpty()) {
      leap(Duration.ofNanos(Math.max(0, sleepers.peek() - nanos())));
    }
  }
}
