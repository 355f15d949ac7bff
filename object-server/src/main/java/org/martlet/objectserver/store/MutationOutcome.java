package org.martlet.objectserver.store;

import java.util.Optional;
import org.martlet.objectserver.state.ObjectClocks;
import org.martlet.objectserver.state.ObjectRecord;

/// The result of a mutation. The device's committer decides it atomically.
public sealed interface MutationOutcome {

  /// The object has changed, durably.
  ///
  /// @param now the merged record
  /// @param sequence of this change
  /// @param before the clocks of the previous state
  record Stored(ObjectRecord now, long sequence, Optional<ObjectClocks> before)
      implements MutationOutcome {}

  /// The object or tombstone is gone, durably.
  record Forgotten() implements MutationOutcome {}

  /// Nothing changed: the current state has the same or newer clocks.
  ///
  /// @param sequence of the current state
  record Superseded(ObjectClocks current, long sequence) implements MutationOutcome {}

  /// Nothing changed: the mutation's precondition did not hold.
  record PreconditionFailed(Optional<ObjectClocks> current) implements MutationOutcome {}

  /// Nothing changed: a POST, drop or purge of an object that does not exist.
  ///
  /// @param current the tombstone, if there is one
  record NotFound(Optional<ObjectClocks> current) implements MutationOutcome {}

  /// Nothing changed: the pushed record has newer data than the device, so its body is needed.
  record BodyNeeded(Optional<ObjectClocks> current) implements MutationOutcome {}

  /// Nothing was tried, or the attempt was undone.
  sealed interface Refusal extends MutationOutcome {}

  /// The free space is below a reserve, or the file system is full.
  record InsufficientStorage() implements Refusal {}

  /// Too many requests wait for this device; try again later.
  record Busy() implements Refusal {}

  /// The device is hung, offline or closed. If that happened while this mutation was being written,
  /// it may turn out to be stored after a restart.
  record Unavailable(DeviceStatus status) implements Refusal {}
}
