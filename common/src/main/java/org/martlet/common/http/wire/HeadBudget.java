package org.martlet.common.http.wire;

import java.util.concurrent.atomic.AtomicLong;

/// The memory for heads and trailers of requests to all servers of a process, complete or not.
/// Without this limit, many clients that each send most of the largest head could use up the heap.
///
/// Each connection may always use [#ALLOWANCE] bytes, which is enough for usual heads. Only the
/// bytes above that are taken from the budget, until the request is answered.
///
/// - Bounds: `bytes` for all, and the allowance for each connection.
/// - Threads: any; a [Share] belongs to one event loop.
public final class HeadBudget {
  static final int ALLOWANCE = 4096;

  /// The smallest and the largest budget: it is an eighth of the heap, within these limits.
  private static final long LEAST = 4 << 20;

  private static final long MOST = 256 << 20;

  private final AtomicLong free;
  private final long half;

  public HeadBudget(long bytes) {
    this.free = new AtomicLong(bytes);
    this.half = bytes / 2;
  }

  /// The budget for a heap of that size.
  static HeadBudget ofHeap(long heapBytes) {
    return new HeadBudget(Math.clamp(heapBytes / 8, LEAST, MOST));
  }

  /// The free bytes.
  public long free() {
    return free.get();
  }

  /// Whether more than half is free.
  public boolean isAmple() {
    return free.get() > half;
  }

  public Share share() {
    return new Share();
  }

  private boolean take(long bytes) {
    while (true) {
      long left = free.get();
      if (bytes > left) {
        return false;
      }
      if (free.compareAndSet(left, left - bytes)) {
        return true;
      }
    }
  }

  /// The memory of one connection.
  public final class Share {
    private long taken;

    /// Sets how much memory the connection uses now in total.
    ///
    /// @return false if the budget has no room for it; then the share does not change
    public boolean hold(long bytes) {
      long wanted = Math.max(0, bytes - ALLOWANCE);
      long more = wanted - taken;
      if (more > 0 && !take(more)) {
        return false;
      }
      if (more < 0) {
        free.addAndGet(-more);
      }
      taken = wanted;
      return true;
    }

    /// Returns all of it.
    public void release() {
      hold(0);
    }
  }
}
