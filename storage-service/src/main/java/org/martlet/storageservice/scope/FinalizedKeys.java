package org.martlet.storageservice.scope;

import com.google.common.base.Ticker;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.Finalization;

/// Gives keys for writing only when the cluster is ready for encrypted objects: [Finalization].
///
/// - Threads: any; blocks until the cluster has been found ready.
public final class FinalizedKeys implements ScopeKeys {
  private final ScopeKeys keys;
  private final Finalization finalization;

  /// @param oldestFormat empty if no device answers; then each judges a write for itself
  /// @param hasBegun whether the cluster has scope keys
  public FinalizedKeys(
      ScopeKeys keys, Supplier<OptionalInt> oldestFormat, BooleanSupplier hasBegun, Ticker ticker) {
    this.keys = keys;
    this.finalization =
        new Finalization(
            () ->
                hasBegun.getAsBoolean()
                    ? OptionalInt.of(DeviceIdentity.ENCRYPTION_FORMAT)
                    : oldestFormat.get(),
            ticker);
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
    return keys.isConfigured() && finalization.isDone();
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
