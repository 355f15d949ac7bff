package org.martlet.proxyserver.front;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ForwardingBody;

/// Counts the bytes of a body while it is sent, and reports once how it ended.
final class LoggedBody extends ForwardingBody {
  enum Outcome {
    WHOLE,
    /// The body was closed before its end, as when the client leaves.
    ABANDONED,
    /// The body could not be read to its end.
    BROKEN
  }

  /// Receives the end of a body.
  @FunctionalInterface
  interface End {
    /// @param sent the number of bytes sent
    /// @param problem why it is broken
    void ended(Outcome outcome, long sent, @Nullable Throwable problem);
  }

  private final End end;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicBoolean ended = new AtomicBoolean();

  LoggedBody(Body source, End end) {
    super(source);
    this.end = end;
  }

  @Override
  public CompletableFuture<Chunk> next() {
    return source.next().whenComplete(this::count);
  }

  private void count(@Nullable Chunk chunk, @Nullable Throwable problem) {
    if (chunk == null) {
      end(Outcome.BROKEN, problem);
    } else if (chunk.size() == 0) {
      end(Outcome.WHOLE, null);
    } else if (sent.addAndGet(chunk.size()) == length()) {
      end(Outcome.WHOLE, null);
    }
  }

  private void end(Outcome outcome, @Nullable Throwable problem) {
    if (ended.compareAndSet(false, true)) {
      end.ended(outcome, sent.get(), problem);
    }
  }

  @Override
  public void close() {
    // First, because closing can fail a read that is under way.
    end(Outcome.ABANDONED, null);
    source.close();
  }
}
