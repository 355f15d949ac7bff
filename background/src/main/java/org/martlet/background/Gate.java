package org.martlet.background;

/// Holds up the threads of a service while an operator has paused it.
///
/// - Threads: any.
public final class Gate {
  private boolean isClosed;

  synchronized void close() {
    isClosed = true;
  }

  synchronized void open() {
    isClosed = false;
    notifyAll();
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  /// Waits until it is open, or the thread is interrupted.
  synchronized void pass() {
    try {
      while (isClosed) {
        wait();
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }
}
