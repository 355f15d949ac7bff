package org.martlet.jobs.imports;

import com.google.common.primitives.Ints;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.DoubleSupplier;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.peer.Budget;
import org.martlet.jobs.Progress.Amount;

/// Holds all of a proxy's work on one pass to its part of the limits.
///
/// - Threads: any.
final class Throttle {
  /// A transfer takes a part of these, so that their number can change at any time.
  private static final int UNITS = 1 << 20;

  private final Semaphore units = new Semaphore(UNITS, true);
  private final Budget budget;
  private final DoubleSupplier share;
  private volatile Limits limits = Limits.USUAL;

  /// @param share of the transfers that clients leave now: over 0, at most 1
  Throttle(DoubleSupplier share, InstantSource clock) {
    this.share = share;
    this.budget = new Budget(0, 0, () -> 1, clock, Thread::sleep);
  }

  void set(Limits own) {
    limits = own;
    budget.set(own.bytesPerSecond(), own.objectsPerSecond());
  }

  /// Ends all work, also in the middle of a body. Unlike an interrupt, it lets copies abort their
  /// uploads.
  void stop() {
    budget.stop();
  }

  /// @throws InterruptedException after [#stop]
  void check() throws InterruptedException {
    if (budget.isStopped()) {
      throw new InterruptedException();
    }
  }

  /// Waits until a transfer may begin, and starts it.
  <T> Future<T> start(Amount amount, ExecutorService threads, Callable<T> transfer)
      throws InterruptedException {
    int atOnce = amount.bytes() > Body.LONG_CHUNK ? limits.streams() : limits.transfers();
    int taken = UNITS / (int) Math.max(1, Math.ceil(atOnce * share.getAsDouble()));
    budget.pay(Ints.saturatedCast(amount.objects()), 0);
    units.acquire(taken);
    try {
      return threads.submit(
          () -> {
            try {
              return transfer.call();
            } finally {
              units.release(taken);
            }
          });
    } catch (RejectedExecutionException ended) {
      units.release(taken);
      throw new InterruptedException();
    }
  }

  Body paced(Body body) {
    return new Body() {
      @Override
      public long length() {
        return body.length();
      }

      @Override
      public CompletableFuture<Chunk> next() {
        if (limits.bytesPerSecond() == 0 && !budget.isStopped()) {
          return body.next();
        }
        return body.next().thenApplyAsync(Throttle.this::paid, Thread::startVirtualThread);
      }

      @Override
      public void allowLongChunks() {
        body.allowLongChunks();
      }

      @Override
      public Headers trailers() {
        return body.trailers();
      }

      @Override
      public void close() {
        body.close();
      }
    };
  }

  private Chunk paid(Chunk chunk) {
    try {
      budget.pay(0, chunk.size());
      return chunk;
    } catch (InterruptedException stopped) {
      chunk.release();
      throw new CompletionException(
          new HttpFault(HttpFault.Kind.ABORTED, "the import has stopped"));
    }
  }
}
