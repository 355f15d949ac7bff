package org.martlet.common.http;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.ReentrantLock;

/// A body that is made piece by piece while it is pulled. Each piece is made by a task that may
/// block.
///
/// - Invariant: only one thread uses the source at a time, and it is closed once. If the body is
///   closed while a piece is being made, that task closes the source.
/// - Threads: [#next] one at a time; [#close] from any.
public final class ProducedBody implements Body {
  /// Makes the next piece.
  public interface Source extends AutoCloseable {
    /// The next bytes; empty at the end.
    ///
    /// @throws IOException if the body ends here with an error
    byte[] produce() throws IOException;

    /// Called once, and never while [#produce] runs.
    @Override
    void close();
  }

  private final long length;
  private final Source source;
  private final Executor executor;
  private final ReentrantLock lock = new ReentrantLock();
  private byte[] first;

  /// Whether a task uses the source; guarded by the lock, like the next field.
  private boolean producing;

  /// Whether no more pieces are needed, or there are none.
  private boolean closed;

  private ProducedBody(long length, byte[] first, Source source, Executor executor) {
    this.length = length;
    this.first = first;
    this.source = source;
    this.executor = executor;
  }

  /// Makes the first piece at once. If the body is not longer than that, its length is known.
  ///
  /// @param executor runs tasks that block
  public static Body of(Source source, Executor executor) throws IOException {
    byte[] first;
    byte[] second;
    try {
      first = source.produce();
      second = first.length == 0 ? first : source.produce();
    } catch (IOException | RuntimeException e) {
      source.close();
      throw e;
    }
    if (second.length == 0) {
      source.close();
      return Body.of(first);
    }
    return new ProducedBody(-1, Bytes.concat(first, second), source, executor);
  }

  /// Makes nothing before the body is pulled.
  ///
  /// @param length of all pieces together
  /// @param executor runs tasks that block
  public static Body ofLength(long length, Source source, Executor executor) {
    return new ProducedBody(length, new byte[0], source, executor);
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public CompletableFuture<Chunk> next() {
    if (first.length > 0) {
      Chunk chunk = Chunk.of(first);
      first = new byte[0];
      return CompletableFuture.completedFuture(chunk);
    }
    CompletableFuture<Chunk> next = new CompletableFuture<>();
    if (!begin()) {
      next.completeExceptionally(new HttpFault(HttpFault.Kind.ABORTED, "the body was closed"));
      return next;
    }
    try {
      executor.execute(() -> produce(next));
    } catch (RejectedExecutionException e) {
      end(false);
      next.completeExceptionally(new HttpFault(HttpFault.Kind.ABORTED, "shutting down", e));
    }
    return next;
  }

  private void produce(CompletableFuture<Chunk> next) {
    byte[] piece;
    try {
      piece = source.produce();
    } catch (IOException | RuntimeException e) {
      end(false);
      next.completeExceptionally(e);
      return;
    }
    end(piece.length > 0);
    next.complete(Chunk.of(piece));
  }

  /// False if the source is closed, or will be.
  private boolean begin() {
    lock.lock();
    try {
      producing = !closed;
      return producing;
    } finally {
      lock.unlock();
    }
  }

  /// @param more whether the source may have another piece
  private void end(boolean more) {
    boolean last;
    lock.lock();
    try {
      producing = false;
      closed = closed || !more;
      last = closed;
    } finally {
      lock.unlock();
    }
    if (last) {
      source.close();
    }
  }

  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public void close() {
    boolean idle;
    lock.lock();
    try {
      idle = !closed && !producing;
      closed = true;
    } finally {
      lock.unlock();
    }
    if (idle) {
      source.close();
    }
  }
}
