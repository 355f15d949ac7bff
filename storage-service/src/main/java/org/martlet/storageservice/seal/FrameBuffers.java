package org.martlet.storageservice.seal;

import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.common.http.Chunk;

/// Arrays for one frame each. They are used again, which spares clearing and collecting them, and
/// keeps them in the processor's cache. One that is not returned is only garbage.
///
/// - Bounds: keeps [#KEPT] unused arrays.
/// - Threads: any.
final class FrameBuffers {
  private static final int KEPT = 128;

  /// Fewer bytes do not occupy a whole array.
  private static final int FEW = Frames.STORED / 4;

  private final Deque<byte[]> free = new LinkedBlockingDeque<>(KEPT);

  /// An array with any content, and at least this length.
  byte[] take(int length) {
    byte[] array = length < FEW ? new byte[length] : free.pollFirst();
    return array != null ? array : new byte[Frames.STORED];
  }

  void give(byte[] array) {
    if (array.length == Frames.STORED) {
      free.offerFirst(array);
    }
  }

  /// A chunk whose last owner returns the array.
  Chunk chunk(byte[] array, int offset, int length) {
    Chunk view = Chunk.of(array, offset, length);
    AtomicInteger owners = new AtomicInteger(1);
    return new Chunk() {
      @Override
      public int size() {
        return length;
      }

      @Override
      public ByteBuffer bytes() {
        mustBeOwned(owners.get());
        return view.bytes();
      }

      @Override
      public Chunk retain() {
        mustBeOwned(owners.getAndIncrement());
        return this;
      }

      @Override
      public void release() {
        int before = owners.getAndDecrement();
        mustBeOwned(before);
        if (before == 1) {
          give(array);
        }
      }
    };
  }

  private static void mustBeOwned(int owners) {
    if (owners < 1) {
      throw new IllegalStateException("a frame is used after its release");
    }
  }
}
