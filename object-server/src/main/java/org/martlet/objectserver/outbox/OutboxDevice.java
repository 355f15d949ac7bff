package org.martlet.objectserver.outbox;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.martlet.objectserver.store.DeviceStore;

/// A device whose listing updates are sent.
///
/// @param name for logs and metrics
/// @param threads that may call the store
public record OutboxDevice(String name, DeviceStore store, Executor threads) {
  /// Each request brings threads of its own, and its rows are still those of the same device.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof OutboxDevice device && store.equals(device.store);
  }

  @Override
  public int hashCode() {
    return store.hashCode();
  }
}
