package org.martlet.clusterclient.backend;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Runs events one after the other, in the order in which they arrive, on the threads that bring
/// them. No thread waits for another.
///
/// An event that arrives while another runs, or from that event itself, runs after it. Events must
/// not block. If an event throws, the thread that runs it gets the exception, after all waiting
/// events.
public final class SerialEvents {
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean running;

  public void run(Runnable event) {
    Throwable thrown = null;
    Runnable next = admit(event);
    while (next != null) {
      try {
        next.run();
      } catch (RuntimeException | Error e) {
        if (thrown == null) {
          thrown = e;
        } else if (!thrown.equals(e)) {
          thrown.addSuppressed(e);
        }
      }
      next = following();
    }
    if (thrown instanceof Error error) {
      throw error;
    }
    if (thrown instanceof RuntimeException exception) {
      throw exception;
    }
  }

  private synchronized @Nullable Runnable admit(Runnable event) {
    if (running) {
      waiting.add(event);
      return null;
    }
    running = true;
    return event;
  }

  private synchronized @Nullable Runnable following() {
    Runnable next = waiting.poll();
    running = next != null;
    return next;
  }
}
