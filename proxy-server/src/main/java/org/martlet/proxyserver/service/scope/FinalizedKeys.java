package org.martlet.proxyserver.service.scope;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.model.ObjectPath;
import org.martlet.proxyserver.service.container.Failure;

/// Gives keys for writing only when the cluster is ready for encrypted objects: no device that
/// answers has a disk format below 3.
///
/// A cluster that has begun stays ready. A disk that is added later with an older format refuses
/// its own replicas until replication raises it, and must not stop all writes.
///
/// - Threads: any; blocks until the cluster has been found ready.
public final class FinalizedKeys implements ScopeKeys {
  /// For so long, a refusal is repeated without asking the devices.
  private static final Duration REFUSAL = Duration.ofSeconds(1);

  private final ScopeKeys keys;
  private final Supplier<OptionalInt> oldestFormat;
  private final BooleanSupplier hasBegun;
  private final Ticker ticker;
  private volatile boolean isSettled;
  private boolean isRefused;
  private long askAgain;

  /// @param oldestFormat empty if no device answers; then each judges a write for itself
  /// @param hasBegun whether the cluster has scope keys
  public FinalizedKeys(
      ScopeKeys keys, Supplier<OptionalInt> oldestFormat, BooleanSupplier hasBegun, Ticker ticker) {
    this.keys = keys;
    this.oldestFormat = oldestFormat;
    this.hasBegun = hasBegun;
    this.ticker = ticker;
    this.askAgain = ticker.read();
  }

  @Override
  public boolean isConfigured() {
    return keys.isConfigured();
  }

  @Override
  public boolean encryptsAll() {
    return keys.encryptsAll();
  }

  @Override
  public boolean canEncrypt() {
    return keys.isConfigured() && (isSettled || ask());
  }

  private synchronized boolean ask() {
    if (!isSettled && ticker.read() - askAgain >= 0) {
      OptionalInt format =
          hasBegun.getAsBoolean()
              ? OptionalInt.of(DeviceIdentity.ENCRYPTION_FORMAT)
              : oldestFormat.get();
      isRefused = format.isPresent() && format.getAsInt() < DeviceIdentity.ENCRYPTION_FORMAT;
      isSettled = format.isPresent() && !isRefused;
      askAgain = ticker.read() + REFUSAL.toNanos();
    }
    return !isRefused;
  }

  /// @throws Failure `OLD_FORMAT` unless the cluster is ready
  @Override
  public ScopeKey forWriting(ObjectPath bucket, Optional<String> kmsKeyId) {
    if (keys.isConfigured() && !canEncrypt()) {
      throw new Failure(
          Failure.Kind.OLD_FORMAT,
          "Encryption needs disk format 3 on all devices."
              + " The cluster's operator upgrades all servers, and then runs 'martlet finalize'.");
    }
    return keys.forWriting(bucket, kmsKeyId);
  }

  @Override
  public ScopeKey forReading(ScopeKeyId id) {
    return keys.forReading(id);
  }
}
