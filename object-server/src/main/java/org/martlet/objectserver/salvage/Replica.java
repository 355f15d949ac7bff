package org.martlet.objectserver.salvage;

import java.util.Comparator;
import java.util.Objects;
import org.martlet.objectserver.index.IndexEntry;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectKey;

/// The last entry that one device has for a record or a fragment.
record Replica(SalvagedDevice device, ObjectKey key, IndexEntry entry) {
  /// As [org.martlet.objectserver.state.DataVersion] orders them; only for present entries.
  static final Comparator<Replica> BY_BODY =
      Comparator.comparing(
          Replica::clocks,
          Comparator.comparing(ObjectClocks::data)
              .thenComparing(ObjectClocks::deleted)
              .thenComparing(ObjectClocks::etag)
              .thenComparingLong(ObjectClocks::size));

  ObjectClocks clocks() {
    return Objects.requireNonNull(entry.clocks());
  }
}
