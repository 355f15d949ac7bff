package org.martlet.objectserver.store;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.martlet.common.model.Timestamp;

/// Finds the tombstones of a device that are past their time.
///
/// - Threads: any platform thread; blocks on the device.
public interface Tombstones {
  /// Names the present state of the device. It counts until the device is closed.
  String mark();

  /// @param since the newest clock of a tombstone must not be older
  /// @param before all clocks of a tombstone must be older
  /// @param mark the tombstone must not have changed since this [#mark]
  record Wanted(int policy, Timestamp since, Timestamp before, String mark) {}

  /// A page may be empty although more follows.
  ///
  /// @param next where to go on; empty at the end
  record Page(List<IndexedObject> tombstones, Optional<String> next) {}

  /// The first calls make an index by time, and later ones read only that.
  ///
  /// @param from the `next` of the page before, also with another mark; empty for the first
  /// @param isOver called from time to time: whether to end early
  /// @throws IllegalArgumentException if no device has made the mark, or the position
  Page lapsed(Wanted wanted, String from, int limit, BooleanSupplier isOver) throws StoreFault;
}
