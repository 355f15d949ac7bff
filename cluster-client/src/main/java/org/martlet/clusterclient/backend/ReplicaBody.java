package org.martlet.clusterclient.backend;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;

/// The body for one replica: the writer adds chunks, and the transport takes them.
///
/// - Bounds: the writer must check [#hasRoom] before it continues. So the queue never has more than
///   `limit` bytes and one chunk. Until the device wants the body ([#want]), the writer never
///   waits: a full queue closes the body instead.
/// - Threads: one writer, one reader, and any thread that closes it. Futures are completed without
///   a lock.
public final class ReplicaBody implements Body {
  private final long limit;
  private final Runnable onRoom;
  private final Queue<Chunk> queue = new ArrayDeque<>();
  private long queued;
  private boolean wanted;
  private boolean ended;
  private boolean closed;
  private Headers trailers = new Headers();
  private @Nullable CompletableFuture<Chunk> reader;

  /// @param limit bytes
  /// @param onRoom called when the reader has taken something; must not block
  public ReplicaBody(long limit, Runnable onRoom) {
    this.limit = limit;
    this.onRoom = onRoom;
  }

  @Override
  public long length() {
    return -1;
  }

  public synchronized boolean hasRoom() {
    return closed || !wanted || queued < limit;
  }

  /// Notes that the device has consented, or is needed.
  ///
  /// @return false if that is too late: the body is closed
  public synchronized boolean want() {
    wanted = true;
    return !closed;
  }

  /// Frees the queue of a device that has not consented.
  public synchronized void closeUnlessWanted() {
    if (!wanted) {
      discard();
    }
  }

  /// Takes the ownership of a chunk. Releases it if the body is closed.
  public void put(Chunk chunk) {
    CompletableFuture<Chunk> waiting;
    synchronized (this) {
      if (queued >= limit) {
        closeUnlessWanted();
      }
      waiting = reader;
      reader = null;
      if (waiting == null && !closed) {
        queue.add(chunk);
        queued += chunk.size();
        return;
      }
    }
    if (waiting == null || !waiting.complete(chunk)) {
      chunk.release();
    }
  }

  /// Ends the body.
  public void end(Headers last) {
    CompletableFuture<Chunk> waiting;
    synchronized (this) {
      trailers = last;
      ended = true;
      waiting = reader;
      reader = null;
    }
    if (waiting != null) {
      waiting.complete(Chunk.END);
    }
  }

  @Override
  public CompletableFuture<Chunk> next() {
    Chunk chunk;
    synchronized (this) {
      if (closed) {
        return CompletableFuture.failedFuture(
            new HttpFault(HttpFault.Kind.ABORTED, "the upload was given up"));
      }
      chunk = queue.poll();
      if (chunk == null) {
        if (ended) {
          return CompletableFuture.completedFuture(Chunk.END);
        }
        reader = new CompletableFuture<>();
        return reader;
      }
      queued -= chunk.size();
    }
    onRoom.run();
    return CompletableFuture.completedFuture(chunk);
  }

  @Override
  public synchronized Headers trailers() {
    return trailers;
  }

  @Override
  public void close() {
    CompletableFuture<Chunk> waiting;
    synchronized (this) {
      discard();
      waiting = reader;
      reader = null;
    }
    if (waiting != null) {
      waiting.completeExceptionally(
          new HttpFault(HttpFault.Kind.ABORTED, "the upload was given up"));
    }
    onRoom.run();
  }

  private synchronized void discard() {
    closed = true;
    queue.forEach(Chunk::release);
    queue.clear();
    queued = 0;
  }
}
