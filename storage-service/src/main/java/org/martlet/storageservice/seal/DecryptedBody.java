package org.martlet.storageservice.seal;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A range of the plaintext of stored frames. No byte is passed on before its frame's tag has
/// matched.
///
/// - Bounds: while it waits, it holds only the source's chunks: less than a frame, and one more.
/// - Threads: one consumer; [#close] on any; nothing blocks.
final class DecryptedBody implements Body {
  private static final Logger LOG = LoggerFactory.getLogger(DecryptedBody.class);

  private record Held(Chunk chunk, ByteBuffer rest) {}

  private final ObjectPath path;
  private final FrameKey key;
  private final Body source;
  private final ByteRange wanted;
  private final long size;
  private final ArrayDeque<Held> held = new ArrayDeque<>(4);
  private long heldBytes;
  private long toSkip;

  /// Of the next byte of plaintext to pass on.
  private long position;

  private boolean closed;

  /// @param sourceStart the offset of the source in the stored body, not after the first frame
  /// @param size of the whole plaintext
  DecryptedBody(
      ObjectPath path, FrameKey key, Body source, long sourceStart, ByteRange wanted, long size) {
    this.path = path;
    this.key = key;
    this.source = source;
    this.wanted = wanted;
    this.size = size;
    this.position = wanted.start();
    this.toSkip = Frames.around(wanted, size).start() - sourceStart;
  }

  @Override
  public long length() {
    return wanted.length();
  }

  @Override
  public CompletableFuture<Chunk> next() {
    CompletableFuture<Chunk> result = new CompletableFuture<>();
    pull(result, null);
    return result;
  }

  /// In a loop, so that many ready chunks need no deep stack.
  @SuppressWarnings("FutureReturnValueIgnored") // join() tells of the failure
  private void pull(CompletableFuture<Chunk> result, @Nullable CompletableFuture<Chunk> arrived) {
    try {
      Chunk ready = arrived == null ? decrypt() : take(arrived.join());
      while (ready == null) {
        CompletableFuture<Chunk> next = source.next();
        if (!next.isDone()) {
          next.whenComplete((chunk, failure) -> pull(result, next));
          return;
        }
        ready = take(next.join());
      }
      if (ready.size() == 0) {
        close();
      }
      result.complete(ready);
    } catch (HttpFault | RuntimeException e) {
      close();
      result.completeExceptionally(HttpFault.of(e));
    }
  }

  private synchronized @Nullable Chunk take(Chunk chunk) throws HttpFault {
    if (position == wanted.end()) {
      chunk.release();
      return Chunk.END;
    }
    if (chunk.size() == 0) {
      throw new HttpFault(HttpFault.Kind.CLOSED, "the encrypted body ended early");
    }
    int skipped = (int) Math.min(toSkip, chunk.size());
    toSkip -= skipped;
    if (closed || skipped == chunk.size()) {
      chunk.release();
    } else {
      ByteBuffer rest = chunk.bytes();
      held.add(new Held(chunk, rest.position(rest.position() + skipped)));
      heldBytes += rest.remaining();
    }
    return decrypt();
  }

  /// Null if the source is needed. That is also so after the last frame: a source that was read to
  /// its end keeps its connection.
  private synchronized @Nullable Chunk decrypt() throws HttpFault {
    if (position == wanted.end()) {
      return closed ? Chunk.END : null;
    }
    if (closed) {
      throw new HttpFault(HttpFault.Kind.ABORTED, "the body was closed");
    }
    long number = position / Frames.PLAIN;
    long start = number * Frames.PLAIN;
    int length = (int) Math.min(Frames.PLAIN, size - start);
    if (heldBytes < length + Frames.TAG) {
      return null;
    }
    byte[] frame = gather(length + Frames.TAG);
    byte[] plain = key.buffers().take(length);
    if (!key.open(number, frame, length + Frames.TAG, plain)) {
      LOG.error("frame {} of the encrypted object {} was changed on a device", number, path);
      throw new HttpFault(HttpFault.Kind.PROTOCOL, "frame " + number + " is not authentic");
    }
    key.buffers().give(frame);
    long from = position;
    position = Math.min(wanted.end(), start + length);
    return key.buffers().chunk(plain, (int) (from - start), (int) (position - from));
  }

  private byte[] gather(int length) {
    byte[] frame = key.buffers().take(length);
    for (int filled = 0; filled < length; ) {
      ByteBuffer rest = held.getFirst().rest;
      int count = Math.min(rest.remaining(), length - filled);
      rest.get(frame, filled, count);
      filled += count;
      if (!rest.hasRemaining()) {
        held.removeFirst().chunk.release();
      }
    }
    heldBytes -= length;
    return frame;
  }

  @Override
  public Headers trailers() {
    return new Headers();
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      held.forEach(one -> one.chunk.release());
      held.clear();
    }
    source.close();
  }
}
