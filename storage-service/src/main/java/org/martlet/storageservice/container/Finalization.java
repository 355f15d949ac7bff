package org.martlet.storageservice.container;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.martlet.common.device.DeviceIdentity;

/// Whether the cluster is ready for disk format 3: no device that answers has an older one.
///
/// A cluster that has begun stays ready. A disk that is added later with an older format refuses
/// its own replicas until replication raises it, and must not stop all writes.
///
/// - Threads: any; blocks until the cluster has been found ready.
public final class Finalization {
  /// For so long, a refusal is repeated without asking the devices.
  private static final Duration REFUSAL = Duration.ofSeconds(1);

  private final Supplier<OptionalInt> oldestFormat;
  private final Ticker ticker;
  private volatile boolean isSettled;
  private boolean isRefused;
  private long askAgain;

  /// @param oldestFormat empty if no device answers; then each judges a write for itself
  public Finalization(Supplier<OptionalInt> oldestFormat, Ticker ticker) {
    this.oldestFormat = oldestFormat;
    this.ticker = ticker;
    this.askAgain = ticker.read();
  }

  public boolean isDone() {
    return isSettled || ask();
  }

  private synchronized boolean ask() {
    if (!isSettled && ticker.read() - askAgain >= 0) {
      OptionalInt format = oldestFormat.get();
      isRefused = format.isPresent() && format.getAsInt() < DeviceIdentity.ENCRYPTION_FORMAT;
      isSettled = format.isPresent() && !isRefused;
      askAgain = ticker.read() + REFUSAL.toNanos();
    }
    return !isRefused;
  }
}
