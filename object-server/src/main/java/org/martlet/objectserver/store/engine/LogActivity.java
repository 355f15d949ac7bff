package org.martlet.objectserver.store.engine;

import com.google.common.base.Ticker;
import java.time.Duration;

/// Tells from the sizes of a device's log whether its clients are at rest.
///
/// Threads: one at a time.
final class LogActivity {
  /// The cluster's own services write a little all the time.
  private static final long NOISE_BYTES = 1 << 20;

  private static final Duration REST = Duration.ofSeconds(20);

  private final Ticker ticker;
  private long knownSize;
  private long knownLive;
  private long changedNanos;

  LogActivity(Ticker ticker) {
    this.ticker = ticker;
    this.changedNanos = ticker.read();
  }

  /// Whether both figures have hardly changed for a while.
  ///
  /// @param size the bytes of all volumes
  /// @param live the part of them that is no garbage
  boolean isAtRest(long size, long live) {
    if (Math.abs(size - knownSize) + Math.abs(live - knownLive) > NOISE_BYTES) {
      knownSize = size;
      knownLive = live;
      changedNanos = ticker.read();
    }
    return ticker.read() - changedNanos >= REST.toNanos();
  }
}
