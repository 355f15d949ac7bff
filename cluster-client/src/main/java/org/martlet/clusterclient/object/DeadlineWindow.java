package org.martlet.clusterclient.object;

import java.util.concurrent.Semaphore;

/// Bounds the requests with a deadline that are under way, so that they wait before they get it,
/// and not in the queue of a device. It bounds nothing until one comes too late, so that batches
/// stay large. A round in which all are late halves it.
///
/// - Threads: any; blocks.
final class DeadlineWindow {
  enum Outcome {
    IN_TIME,
    LATE,
    NOT_SENT
  }

  private static final int LEAST = 8;
  private static final int FIRST = 1 << 20;
  private static final double GROWTH = 1.0 / 8;

  private final Semaphore places = new Semaphore(FIRST, true);
  private double size = FIRST;

  void enter() throws InterruptedException {
    places.acquire();
  }

  synchronized void leave(Outcome outcome) {
    if (outcome == Outcome.LATE) {
      size -= places.drainPermits();
    }
    int before = (int) size;
    if (outcome == Outcome.LATE) {
      size = Math.max(LEAST, size - 0.5);
    } else if (outcome == Outcome.IN_TIME && places.hasQueuedThreads()) {
      size += GROWTH;
    }
    places.release(1 + (int) size - before);
  }
}
