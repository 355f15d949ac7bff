package org.martlet.objectserver.store.engine;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.DirectMemory;

/// Direct buffers for reading, in sizes of powers of two, kept for reuse.
///
/// - Bounds: about one buffer is in use for each reading thread, since a reader copies a body and
///   returns the buffer. At most [#KEPT_BYTES] of unused buffers are kept.
/// - Threads: any.
final class BufferPool {
  static final int KEPT_BYTES = 2 << 20;

  private static final int SMALLEST_BITS = 12;
  private static final int LARGEST_BITS = 19;

  /// The largest buffer that is kept.
  static final int LARGEST = 1 << LARGEST_BITS;

  private final IntFunction<ByteBuffer> memory;
  private final List<ArrayDeque<ByteBuffer>> shelves =
      IntStream.rangeClosed(SMALLEST_BITS, LARGEST_BITS)
          .mapToObj(bits -> new ArrayDeque<ByteBuffer>())
          .toList();
  private int keptBytes;

  BufferPool() {
    this(DirectMemory::orHeap);
  }

  /// @param memory makes buffers, direct ones if it can
  BufferPool(IntFunction<ByteBuffer> memory) {
    this.memory = memory;
  }

  /// A cleared buffer of at least this many bytes. A buffer above 512 KiB is not pooled, and comes
  /// from the heap. So do all buffers while the process has no direct memory left.
  ByteBuffer take(int bytes) {
    int bits = Math.max(SMALLEST_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(bytes - 1));
    if (bits > LARGEST_BITS) {
      return ByteBuffer.allocate(bytes);
    }
    ByteBuffer kept = takeKept(bits);
    return kept == null ? memory.apply(1 << bits) : kept;
  }

  private synchronized @Nullable ByteBuffer takeKept(int bits) {
    ByteBuffer kept = shelves.get(bits - SMALLEST_BITS).pollLast();
    if (kept != null) {
      keptBytes -= kept.capacity();
      kept.clear();
    }
    return kept;
  }

  /// Returns a buffer from [#take]; the caller must not use it any more.
  synchronized void give(ByteBuffer buffer) {
    if (buffer.isDirect() && keptBytes + buffer.capacity() <= KEPT_BYTES) {
      keptBytes += buffer.capacity();
      int bits = Integer.numberOfTrailingZeros(buffer.capacity());
      shelves.get(bits - SMALLEST_BITS).addLast(buffer);
    }
  }
}
