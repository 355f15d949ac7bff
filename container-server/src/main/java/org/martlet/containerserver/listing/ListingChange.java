package org.martlet.containerserver.listing;

import java.util.List;
import java.util.OptionalLong;
import org.martlet.common.kv.KeyValueFault;

/// One change of a device's listings. The committer applies it together with others.
///
/// @param <T> the result, which is available when the change is durable
public interface ListingChange<T> {
  /// The approximate number of rows, for the limits of the queue and of a group.
  default int cost() {
    return 1;
  }

  /// Whether it needs a commit of its own. Removing a whole listing by ranges of keys cannot share
  /// a batch with changes of its rows.
  default boolean alone() {
    return false;
  }

  /// Its sequence in the log of the device's objects, if it can be made again from there.
  default OptionalLong loggedAt() {
    return OptionalLong.empty();
  }

  /// Its rows, if it should wait for their lookups before it goes to the committer.
  default List<ChangedRows<?>> changedRows() {
    return List.of();
  }

  /// Reads the data that [#apply] will need; called once before the first attempt.
  default void prefetch(ListingTransaction transaction) throws KeyValueFault {}

  /// Makes the change. This may be called again, with another transaction, if another change in the
  /// group has failed. So the change must have no state of its own.
  T apply(ListingTransaction transaction) throws KeyValueFault;
}
