package org.martlet.objectserver.server;

import java.time.Duration;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.model.ByteSize;
import org.martlet.common.runtime.DeviceLane;
import org.martlet.common.runtime.RequestDeadline;

/// The most work that a device accepts at once.
///
/// @param threads how many may block on one device; 0 for a number that follows the machine
/// @param processors of the machine
/// @param queue how many requests may wait for them
/// @param queueWait a request that waits longer gets 503
/// @param readChunk how many bytes to read ahead of the client at most; a multiple of 64 KiB
public record RequestLimits(
    int threads, int processors, int queue, Duration queueWait, ByteSize readChunk) {
  /// A hard disk has one arm, and gains nothing by more.
  private static final int FEWEST_THREADS = 4;

  private static final int MOST_THREADS = 32;
  private static final long BLOCK = ByteSize.ofKiB(64).bytes();
  private static final long MAX_READ = ByteSize.ofMiB(8).bytes();

  public static final RequestLimits DEFAULT =
      new RequestLimits(
          0,
          Runtime.getRuntime().availableProcessors(),
          1024,
          RequestDeadline.USUAL.inQueue(),
          ByteSize.ofKiB(512));

  public RequestLimits {
    if (threads < 0 || queue < 1 || !queueWait.isPositive()) {
      throw new IllegalArgumentException("a device has no threads, no queue or no time to wait");
    }
    if (readChunk.bytes() < BLOCK
        || readChunk.bytes() > MAX_READ
        || readChunk.bytes() % BLOCK != 0) {
      throw new IllegalArgumentException("read chunk is no multiple of 64 KiB up to 8 MiB");
    }
  }

  RequestLimits forProcessors(int count) {
    return new RequestLimits(threads, count, queue, queueWait, readChunk);
  }

  DeviceLane.Limits lane(DiskKind kind) {
    int usual =
        kind == DiskKind.HDD
            ? FEWEST_THREADS
            : Math.clamp(processors / 2, FEWEST_THREADS, MOST_THREADS);
    return new DeviceLane.Limits(threads == 0 ? usual : threads, queue, queueWait);
  }
}
