package org.martlet.objectserver.server.object;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.disk.SpaceUse;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendFields;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand.Claim;
import org.martlet.common.protocol.DeviceCommand.Decide;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.DeviceCommand.PutMarker;
import org.martlet.common.protocol.DeviceCommand.Rewrite;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.StoreFault;

/// A request to change one object, with its decoded command.
///
/// @param arrived by this server's clock
record ChangeCall(ObjectCall object, DeviceChange change, Instant arrived) {
  Device device() {
    return object.device();
  }

  ObjectPath path() {
    return object.path();
  }

  /// The key of the record to change; the object's own until that is known.
  ObjectKey key() {
    return object.key();
  }

  Timestamp timestamp() {
    return change.at();
  }

  /// The moment at which the change asks whether an object has expired: its own clock, unless that
  /// is later than any server's. Then it only exceeds a date that a wrong clock has given the name.
  Timestamp expiryTime() {
    boolean isInFuture = timestamp().toInstant().isAfter(arrived.plus(WitnessedClock.LEAP));
    return isInFuture ? Timestamp.of(arrived) : timestamp();
  }

  /// The same about another record of the object.
  ChangeCall with(ObjectKey other) {
    return other.equals(key()) ? this : new ChangeCall(object.with(other), change, arrived);
  }

  /// The same about the record of a version.
  ChangeCall of(VersionId version) {
    return with(VersionKeys.key(key(), version));
  }

  /// Without a version, a command means `null`: replicas may know different current ones.
  ChangeCall of(Optional<VersionId> version) {
    return of(version.orElse(VersionId.NULL));
  }

  /// The record whose row the command changes; empty if listings do not show what it does.
  Optional<ObjectKey> listed() {
    if (!change.updatesListing()) {
      return Optional.empty();
    }
    ObjectKey own = key().own();
    if (change.command().addsVersion()) {
      return Optional.of(own.with(Facet.VERSION, timestamp()));
    }
    return switch (change.command()) {
      case Put put -> Optional.of(of(put.version()).key());
      case Rewrite rewrite -> Optional.of(of(rewrite.version()).key());
      case Post post -> Optional.of(of(post.version()).key());
      case MakeCurrent choice -> Optional.of(own.with(Facet.CHOICE, Timestamp.ZERO));
      case Delete delete -> Optional.of(own);
      case PutMarker marker -> Optional.of(of(marker.version()).key());
      case DeleteVersion delete -> Optional.of(of(delete.version()).key());
      case SetRegisters set -> Optional.empty();
      case Claim claim -> Optional.empty();
      case Decide decide -> Optional.empty();
    };
  }

  /// See [ObjectCall#stored]. Blocks.
  Optional<ObjectState> stored() throws StoreFault {
    return object.stored();
  }

  /// What the change counts as at least when the device is nearly full.
  SpaceUse spaceUse() {
    SpaceUse use = Reserves.useOf(path());
    return BackendFields.isTrue(object.headers(), BackendHeaders.FOR_DELETION)
        ? use.orMore(SpaceUse.METADATA)
        : use;
  }

  /// Commits a mutation with the event and the claim of this change. Call it on the device's lane.
  ///
  /// @param condition must hold, unless the change is claimed
  CompletableFuture<MutationOutcome> submit(Guard condition, Mutation mutation) throws StoreFault {
    Mutation attended = Events.attend(this, condition, mutation);
    boolean isStreamed = change.command() instanceof Put put && put.transfer().hasTrailers();
    boolean isTentative = change.isTentative() && !isStreamed;
    return change.heedsPromises() || isTentative
        ? TentativeChanges.submit(this, isTentative, mutation, attended)
        : device().store().submit(attended, spaceUse());
  }
}
