package org.martlet.background;

/// Holds up the threads of a service while an operator has paused it.
///
/// - Threads: any.
public final class Gate {
  private boolean isClosed;
  private boolean wasClosed;

  public synchronized void close() {
    isClosed = true;
    wasClosed = true;
  }

  public synchronized void open() {
    isClosed = false;
    notifyAll();
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  synchronized void mark() {
    wasClosed = isClosed;
  }

  /// At any time since the last [#mark].
  synchronized boolean wasClosed() {
    return wasClosed;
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
