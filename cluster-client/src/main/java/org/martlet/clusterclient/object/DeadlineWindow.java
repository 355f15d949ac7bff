package org.martlet.clusterclient.object;

import java.util.concurrent.Semaphore;

/// Bounds the requests with a deadline that are under way, so that they wait before they get it,
/// and not in the queue of a device. It shrinks while more than one in nine come too late.
///
/// - Threads: any; blocks.
final class DeadlineWindow {
  private static final int LEAST = 8;
  private static final int FIRST = 256;
  private static final double GROWTH = 1.0 / 8;

  private final Semaphore places = new Semaphore(FIRST, true);
  private double size = FIRST;

  void enter() throws InterruptedException {
    places.acquire();
  }

  synchronized void leave(boolean wasLate) {
    int before = (int) size;
    if (wasLate) {
      size = Math.max(LEAST, size - 1);
    } else if (places.hasQueuedThreads()) {
      size += GROWTH;
    }
    places.release(1 + (int) size - before);
  }
}
