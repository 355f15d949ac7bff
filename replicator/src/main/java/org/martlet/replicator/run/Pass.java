package org.martlet.replicator.run;

import java.time.Duration;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.ring.FailureDomain;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.MissingRecords;

/// The parts that all steps of one pass share. A pass covers one space of one local device.
///
/// - Threads: any.
///
/// @param self the local device's id in the ring; [#NOWHERE] if the ring no longer has the device
/// @param ages the limits at the start of the pass
/// @param movedByRing whether a record belonged on this device by the previous ring
/// @param health of the devices of the space
/// @param progress of this device in this space
/// @param missing collects the records that the local device lacks
/// @param full the devices without room
/// @param isCurrent whether the ring is still the present one, and nobody wants the pass to end
public record Pass(
    Ring ring,
    DeviceId self,
    Ages ages,
    Predicate<RecordEntry> movedByRing,
    PeerHealth health,
    Progress progress,
    MissingRecords missing,
    FullPeers full,
    BooleanSupplier isCurrent) {
  /// The id of a device that its ring does not have.
  public static final DeviceId NOWHERE = new DeviceId(Integer.MAX_VALUE);

  /// @param heldBefore now less the reclaim age: older live copies are not given to primaries if
  ///     none of these knows them
  /// @param lapsedBefore older deletions may be forgotten in every container. This is earlier than
  ///     `heldBefore`: otherwise, a device whose clock is behind could still give away an object that
  ///     a tombstone here had deleted
  /// @param withoutHold the same for the containers that no import or mirror holds
  /// @param underHold the same for each of the others, by its hash
  public record Ages(
      Duration reclaimAge,
      Timestamp heldBefore,
      Timestamp lapsedBefore,
      Timestamp withoutHold,
      NavigableMap<ObjectHash, Timestamp> underHold) {
    /// Older deletions in this listing, and of its objects, may be forgotten.
    public Timestamp lapsedIn(ObjectHash listing) {
      return underHold.getOrDefault(listing, withoutHold);
    }
  }

  public Timestamp lapsedBefore() {
    return ages.lapsedBefore();
  }

  /// Whether the ring has the local device. Others wait for a device in the ring, however long it
  /// is silent: they forget no deletion that they could not tell it again. A device that is not in
  /// the ring misses changes.
  boolean isInRing() {
    return !self.equals(NOWHERE);
  }

  /// Whether it makes sense to send a request to a device now. If a device did not answer, only
  /// [PeerHealth] asks it until it does.
  public boolean mayAsk(RingDevice device) {
    return health.isUp(device);
  }

  /// Orders devices by their distance from the local one.
  Comparator<RingDevice> nearestFirst() {
    RingDevice local = ring.device(self);
    return local == null ? Comparator.comparing(RingDevice::id) : FailureDomain.nearestTo(local);
  }

  /// Whether a device has been silent for longer than deletions are remembered.
  boolean isLost(RingDevice device) {
    return health.isSilentSinceBefore(ages.withoutHold().toInstant(), device);
  }

  /// Notes that a device did not do what was requested. If this side is stopping, the device is not
  /// to blame.
  public void failed(RingDevice device, ReplicaFault fault) {
    if (fault.kind() == ReplicaFault.Kind.STOPPED) {
      return;
    }
    progress.failed(device, fault);
    health.failed(device, fault);
  }
}
