package org.martlet.common.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.internal.PlatformDependent;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Direct buffers for data from disk, which is sent without a copy, within a budget.
///
/// - Bound: the bytes of all chunks that are not released, each rounded up to 1 KiB. If the process
///   has less direct memory left than that, the budget counts as used up.
/// - Threads: any.
public final class BufferPool {
  private static final int UNIT = 1024;

  private final ByteBufAllocator allocator;
  private final Semaphore free;
  private final int units;

  /// @param budgetBytes at least 1 MiB
  public BufferPool(EventLoops loops, long budgetBytes) {
    if (budgetBytes < 1 << 20 || budgetBytes / UNIT > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("a buffer budget is out of range: " + budgetBytes);
    }
    this.allocator = loops.allocator();
    this.units = (int) (budgetBytes / UNIT);
    this.free = new Semaphore(units, true);
  }

  /// A buffer of that size, null if the budget is used up. Does not block.
  public @Nullable WritableChunk tryAllocate(int size) {
    int taken = unitsOf(size);
    return free.tryAcquire(taken) ? allocated(size, taken) : null;
  }

  /// A buffer of that size. Waits until others are released; null if that takes too long.
  public @Nullable WritableChunk allocate(int size, Duration patience) throws InterruptedException {
    int taken = unitsOf(size);
    return free.tryAcquire(taken, patience.toNanos(), TimeUnit.NANOSECONDS)
        ? allocated(size, taken)
        : null;
  }

  /// The used bytes of the budget.
  public long outstanding() {
    return (long) (units - free.availablePermits()) * UNIT;
  }

  /// Whether readers may take more than they need: nearly all of the budget is free.
  public boolean hasPlenty() {
    return free.availablePermits() > units - units / 8 && NetworkBuffers.arePlenty();
  }

  /// Whether it is time to copy what waits to be sent: less than half of the budget is free, and
  /// the process has other direct memory.
  boolean isScarce() {
    return free.availablePermits() < units / 2
        && PlatformDependent.usedDirectMemory() < PlatformDependent.maxDirectMemory() / 2;
  }

  void giveBack(int taken) {
    free.release(taken);
  }

  private @Nullable WritableChunk allocated(int size, int taken) {
    ByteBuf buffer = null;
    try {
      buffer = NetworkBuffers.tryBuffer(allocator, size);
    } finally {
      if (buffer == null) {
        free.release(taken);
      }
    }
    return buffer == null ? null : new WritableChunk(this, buffer, taken);
  }

  private int unitsOf(int size) {
    if (size < 1) {
      throw new IllegalArgumentException("the size of a buffer is not positive");
    }
    int taken = (size - 1) / UNIT + 1;
    if (taken > units) {
      throw new IllegalArgumentException("a buffer is larger than the budget: " + size);
    }
    return taken;
  }
}
