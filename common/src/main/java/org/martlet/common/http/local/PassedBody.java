package org.martlet.common.http.local;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.ForwardingBody;
import org.martlet.common.http.HttpFault;

/// A body on its way from sender to receiver, chunk by chunk. Either side can end it, and so can a
/// timeout.
///
/// As over a connection, a body with a known length ends with its last byte. If a body breaks off
/// or does not have the announced length, its receiver gets [HttpFault.Kind#CLOSED].
///
/// - Threads: the receiver calls [#next]; anybody may call the rest.
final class PassedBody extends ForwardingBody {
  private final int largest;
  private final Watcher watcher;
  private boolean ended;
  private long passed;
  private @Nullable HttpFault fault;
  private @Nullable Chunk large;
  private int taken;
  private @Nullable CompletableFuture<Chunk> waiting;

  /// Follows what happens to a body; must not block.
  interface Watcher {
    /// The receiver asked for the next chunk.
    void pulled();

    /// The receiver gets the chunk.
    ///
    /// @param last whether the body has ended
    void took(boolean last);

    /// The sender failed.
    void brokeOff(Throwable cause);

    /// The receiver does not want the rest of the body.
    void givenUp();
  }

  /// @param largest the most bytes in a chunk for the receiver; larger chunks are divided
  PassedBody(Body source, int largest, Watcher watcher) {
    super(source);
    this.largest = largest;
    this.watcher = watcher;
    this.ended = source.length() == 0;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // came() looks at the failure
  public CompletableFuture<Chunk> next() {
    CompletableFuture<Chunk> next;
    CompletableFuture<Chunk> taker = new CompletableFuture<>();
    synchronized (this) {
      if (fault != null) {
        return CompletableFuture.failedFuture(fault);
      }
      if (large != null) {
        return CompletableFuture.completedFuture(nextPiece(large));
      }
      if (ended) {
        return CompletableFuture.completedFuture(Chunk.END);
      }
      watcher.pulled();
      next = source.next();
      waiting = taker;
    }
    if (next.isDone()) {
      came(next, taker);
    } else {
      next.whenComplete((chunk, failure) -> came(next, taker));
    }
    return taker;
  }

  /// The receiver gives up.
  @Override
  public void close() {
    if (end(new HttpFault(HttpFault.Kind.ABORTED, "the body was closed"))) {
      watcher.givenUp();
    }
  }

  /// The number of bytes so far, with all of the last chunk.
  synchronized long passed() {
    return passed;
  }

  /// Why the receiver cannot read on, or null.
  synchronized @Nullable HttpFault fault() {
    return fault;
  }

  /// Ends the body for both sides.
  ///
  /// @param cause for the receiver
  /// @return false if it had ended already
  boolean end(HttpFault cause) {
    return end(cause, () -> {});
  }

  /// @param first runs before the receiver learns of the end
  private boolean end(HttpFault cause, Runnable first) {
    CompletableFuture<Chunk> taker;
    synchronized (this) {
      if (fault != null || (ended && large == null)) {
        return false;
      }
      fault = cause;
      taker = waiting;
      waiting = null;
      if (large != null) {
        large.release();
        large = null;
      }
      if (!ended) {
        source.close();
      }
    }
    first.run();
    if (taker != null) {
      taker.completeExceptionally(cause);
    }
    return true;
  }

  /// Passes on what the sender gave, unless the body was ended meanwhile.
  private void came(CompletableFuture<Chunk> next, CompletableFuture<Chunk> taker) {
    Chunk chunk;
    try {
      chunk = next.join();
    } catch (RuntimeException e) {
      breakOff(e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
      return;
    }
    boolean last;
    boolean isOfLength;
    synchronized (this) {
      if (fault != null) {
        chunk.release();
        return;
      }
      long length = source.length();
      passed += chunk.size();
      last = chunk.size() == 0 || passed == length;
      isOfLength = length < 0 || (last ? passed == length : passed < length);
      if (isOfLength) {
        waiting = null;
        ended = last;
        chunk = chunk.size() > largest ? nextPiece(chunk) : chunk;
      }
    }
    if (!isOfLength) {
      chunk.release();
      breakOff(
          new IllegalStateException(
              "a body of " + source.length() + " bytes ends or goes on after " + passed()));
      return;
    }
    if (last && chunk.size() > 0) {
      source.close();
    }
    watcher.took(last);
    taker.complete(chunk);
  }

  /// The next part of a chunk that is too large for the receiver.
  private Chunk nextPiece(Chunk of) {
    int size = Math.min(largest, of.size() - taken);
    Chunk piece = of.slice(taken, size);
    taken += size;
    large = of;
    if (taken == of.size()) {
      of.release();
      large = null;
      taken = 0;
    }
    return piece;
  }

  private void breakOff(Throwable cause) {
    HttpFault seen =
        new HttpFault(HttpFault.Kind.CLOSED, "the peer closed before the end of the body", cause);
    end(seen, () -> watcher.brokeOff(cause));
  }
}
