package org.martlet.clusterclient.fragment;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.wire.BufferPool;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.NetworkBuffers;
import org.martlet.common.http.wire.WritableChunk;

/// The memory in which stripes are encoded and decoded.
///
/// - Threads: any; nothing here blocks.
public interface StripeBuffers {
  /// For processes that code few bodies at once.
  StripeBuffers HEAP = StripeBuffers::onHeap;

  /// @param bytes to be filled; they have any content
  /// @param chunk owns the same bytes
  record Buffer(ByteBuffer bytes, Chunk chunk) {}

  /// Null while all memory is in use.
  @Nullable Buffer forRead(int size);

  /// The limit of the process, from which the bytes of fragments are taken, too.
  default long directMemory() {
    return NetworkBuffers.limit();
  }

  /// It may be on the heap, so the caller must have a budget for it.
  default Buffer forUpload(int size) {
    return onHeap(size);
  }

  /// Direct buffers, which sockets and files take without a copy: a quarter of the limit, or 64
  /// MiB. Uploads leave a quarter of that to reads, and more under a low limit.
  static StripeBuffers direct(EventLoops loops) {
    long quarter = NetworkBuffers.limit() / 4;
    BufferPool pool = new BufferPool(loops, Math.max(64 << 20, quarter));
    return new StripeBuffers() {
      @Override
      public @Nullable Buffer forRead(int size) {
        WritableChunk taken = pool.tryAllocate(size);
        return taken == null ? null : new Buffer(taken.buffer(), taken.chunk(size));
      }

      @Override
      public Buffer forUpload(int size) {
        Buffer direct = pool.outstanding() < quarter / 4 * 3 ? forRead(size) : null;
        return direct == null ? onHeap(size) : direct;
      }
    };
  }

  private static Buffer onHeap(int size) {
    byte[] bytes = new byte[size];
    return new Buffer(ByteBuffer.wrap(bytes), Chunk.of(bytes));
  }
}
