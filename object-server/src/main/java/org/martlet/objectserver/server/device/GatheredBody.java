package org.martlet.objectserver.server.device;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.Chunk;

/// A body that stays in memory until it is stored.
///
/// If a chunk is the whole body, it is kept as it is. Otherwise chunks are copied together, so that
/// a sender of many small chunks cannot use more memory than was reserved. The budget is the bound:
/// if the pool has no buffer left, the heap provides one.
///
/// - Threads: one at a time.
public final class GatheredBody {
  private static final int SEGMENT = 64 * 1024;

  private final long expected;
  private final ReadBuffers buffers;
  private final List<Chunk> whole = new ArrayList<>(1);
  private final List<ReadBuffers.Buffer> segments = new ArrayList<>(4);
  private long size;

  /// @param expected the length if known, otherwise -1
  public GatheredBody(long expected, ReadBuffers buffers) {
    this.expected = expected;
    this.buffers = buffers;
  }

  /// The memory that so many bytes take if their number is not known.
  static long roomFor(long bytes) {
    return Math.ceilDiv(bytes, SEGMENT) * SEGMENT;
  }

  public long size() {
    return size;
  }

  /// Takes the ownership of a chunk.
  public void add(Chunk chunk) {
    size += chunk.size();
    if (chunk.size() == expected) {
      whole.add(chunk);
      return;
    }
    try {
      ByteBuffer bytes = chunk.bytes();
      while (bytes.hasRemaining()) {
        ByteBuffer to = room();
        int part = Math.min(to.remaining(), bytes.remaining());
        to.put(to.position(), bytes, bytes.position(), part);
        to.position(to.position() + part);
        bytes.position(bytes.position() + part);
      }
    } finally {
      chunk.release();
    }
  }

  private ByteBuffer room() {
    if (segments.isEmpty() || !segments.getLast().bytes().hasRemaining()) {
      long left = expected < 0 ? SEGMENT : expected - SEGMENT * (long) segments.size();
      int bytes = Math.clamp(left, 1, SEGMENT);
      ReadBuffers.Buffer pooled = buffers.tryAllocate(bytes);
      segments.add(pooled == null ? new HeapBuffers().tryAllocate(bytes) : pooled);
    }
    return segments.getLast().bytes();
  }

  /// The bytes in order; valid until [#release].
  public List<ByteBuffer> views() {
    List<ByteBuffer> views = new ArrayList<>(whole.size() + segments.size());
    whole.forEach(chunk -> views.add(chunk.bytes()));
    segments.forEach(segment -> views.add(segment.bytes().duplicate().flip()));
    return views;
  }

  /// Frees the memory; idempotent.
  public void release() {
    whole.forEach(Chunk::release);
    whole.clear();
    segments.forEach(ReadBuffers.Buffer::release);
    segments.clear();
  }
}
