package org.martlet.objectserver.server.device;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.objectserver.store.OpenBody;
import org.martlet.objectserver.store.StoreFault;

/// The body of an answer. It is read from a device while the transport pulls it, one chunk ahead.
///
/// If a block fails its check, the body fails: the connection is closed before any byte of the
/// block is sent, and the reader continues with another replica.
///
/// If the device has the body in memory, it is copied at once, up to [#MAX_WHOLE], and the object
/// is closed. So a slow reader does not use the device's memory.
///
/// If the pool has no buffer left, the body waits without blocking a thread, until other answers
/// return theirs or time out.
///
/// - Threads: reads run on the device's threads, one at a time; [#next] and [#close] on any, one at
///   a time. Reading the last byte closes the object.
public final class StoredBody implements Body {
  /// The most bytes of a read while memory is short, and of the first if a [Shortcut] follows.
  public static final int SHORT_READ = 128 << 10;

  private static final int ALIGNMENT = 64 * 1024;
  private static final int MAX_WHOLE = 1 << 20;
  private static final long RETRY_MILLIS = 20;

  private final OpenBody object;
  private final BodyLayout layout;
  private final DeviceLane lane;
  private final ReadBuffers buffers;
  private final int chunkBytes;
  private final Optional<Shortcut> shortcut;

  // Where the next read begins; only one read uses it at a time.
  private int part;
  private long offset;

  private boolean closed;
  private CompletableFuture<Chunk> ahead;

  /// Gets bytes of the body without reading them; blocks on the device.
  @FunctionalInterface
  public interface Shortcut {
    /// @param left the most bytes
    /// @return empty if they must be read
    Optional<Chunk> from(long position, long left);
  }

  /// Reads the first chunk; called on one of the device's threads. Takes the ownership of the
  /// object.
  ///
  /// @param chunkBytes the most bytes to read at once; a multiple of 64 KiB
  /// @throws StoreFault if it cannot be read; the object is then closed
  /// @throws Refused 503 if there is no buffer to read into
  public StoredBody(
      OpenBody object, BodyLayout layout, DeviceLane lane, ReadBuffers buffers, int chunkBytes)
      throws StoreFault {
    this(object, layout, lane, buffers, chunkBytes, Optional.empty());
  }

  /// The same, but after the first chunk it takes what it can get from a shortcut.
  public StoredBody(
      OpenBody object,
      BodyLayout layout,
      DeviceLane lane,
      ReadBuffers buffers,
      int chunkBytes,
      Optional<Shortcut> shortcut)
      throws StoreFault {
    this.shortcut = shortcut;
    this.object = object;
    this.layout = layout;
    this.lane = lane;
    this.buffers = buffers;
    this.chunkBytes = chunkBytes;
    this.ahead = CompletableFuture.completedFuture(readFirst());
  }

  private Chunk readFirst() throws StoreFault {
    Chunk first = read();
    if (first == null) {
      object.close();
      throw new Refused(503, "Too many bodies are under way");
    }
    return first;
  }

  @Override
  public long length() {
    return layout.length();
  }

  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public synchronized CompletableFuture<Chunk> next() {
    if (closed) {
      return CompletableFuture.failedFuture(
          new HttpFault(HttpFault.Kind.ABORTED, "the body was closed"));
    }
    CompletableFuture<Chunk> next = ahead;
    if (next.isDone()) {
      return next.isCompletedExceptionally() ? next : handOver(next.join());
    }
    return next.thenCompose(this::handOver);
  }

  /// Passes the chunk on, and starts to read the next one.
  private synchronized CompletableFuture<Chunk> handOver(Chunk chunk) {
    if (closed) {
      // close() has released the chunk.
      return CompletableFuture.failedFuture(
          new HttpFault(HttpFault.Kind.ABORTED, "the body was closed"));
    }
    ahead =
        chunk.size() == 0 || isAtEnd()
            ? CompletableFuture.completedFuture(Chunk.END)
            : lane.resume(this::read).thenCompose(this::orLater);
    return CompletableFuture.completedFuture(chunk);
  }

  /// If there was no buffer, reads again a little later, as often as necessary.
  private CompletableFuture<Chunk> orLater(@Nullable Chunk chunk) {
    if (chunk != null) {
      return CompletableFuture.completedFuture(chunk);
    }
    Executor later = CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS);
    return CompletableFuture.runAsync(() -> {}, later)
        .thenCompose(waited -> lane.resume(this::readUnlessClosed))
        .thenCompose(this::orLater);
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private @Nullable Chunk readUnlessClosed() throws StoreFault {
    return isClosed() ? Chunk.END : read();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // only the end of the read matters
  public void close() {
    CompletableFuture<Chunk> unsent;
    synchronized (this) {
      if (closed) {
        return;
      }
      unsent = ahead;
      // This must be set before others see that it is closed: a read that sees this returns END,
      // too, and closes nothing.
      boolean atEnd =
          unsent.isDone() && !unsent.isCompletedExceptionally() && unsent.join().size() == 0;
      closed = true;
      if (atEnd) {
        return;
      }
    }
    unsent.whenComplete(
        (chunk, failure) -> {
          if (chunk != null) {
            chunk.release();
          }
          lane.execute(object::close);
        });
  }

  private boolean isAtEnd() {
    return part == layout.parts().size();
  }

  /// The next chunk, or null if there is no buffer for it now.
  private @Nullable Chunk read() throws StoreFault {
    boolean read = false;
    try {
      @Nullable Chunk chunk = readPart();
      read = true;
      return chunk;
    } finally {
      if (!read || isAtEnd()) {
        object.close();
      }
    }
  }

  private @Nullable Chunk readPart() throws StoreFault {
    if (isAtEnd()) {
      return Chunk.END;
    }
    return switch (layout.parts().get(part)) {
      case BodyLayout.Text text -> {
        part++;
        yield Chunk.of(text.bytes());
      }
      case BodyLayout.Stored stored -> readStored(stored.range());
    };
  }

  private void advance(ByteRange range, int bytes) {
    offset += bytes;
    if (offset == range.length()) {
      part++;
      offset = 0;
    }
  }

  private int atOnce() {
    if (object.isInMemory()) {
      return Math.max(chunkBytes, MAX_WHOLE);
    }
    boolean isLong = (offset > 0 || shortcut.isEmpty()) && buffers.hasPlenty();
    return isLong ? chunkBytes : Math.min(chunkBytes, SHORT_READ);
  }

  private @Nullable Chunk readStored(ByteRange range) throws StoreFault {
    long from = range.start() + offset;
    Optional<Chunk> unread =
        offset == 0
            ? Optional.empty()
            : shortcut.flatMap(way -> way.from(from, range.end() - from));
    if (unread.isPresent()) {
      advance(range, unread.get().size());
      return unread.get();
    }
    int room = atOnce() - (int) (from % ALIGNMENT);
    int wanted = (int) Math.min(room, range.end() - from);
    ReadBuffers.@Nullable Buffer buffer = buffers.tryAllocate(wanted);
    if (buffer == null) {
      return null;
    }
    try {
      int got = 0;
      while (got < wanted) {
        int more = object.read(from + got, buffer.bytes());
        if (more <= 0) {
          throw new IllegalStateException("a stored body is shorter than its record says");
        }
        got += more;
      }
      Chunk chunk = buffer.toChunk();
      buffer = null;
      advance(range, got);
      return chunk;
    } finally {
      if (buffer != null) {
        buffer.release();
      }
    }
  }
}
