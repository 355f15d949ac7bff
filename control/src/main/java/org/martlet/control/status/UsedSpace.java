package org.martlet.control.status;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.recon.VolumesReport;
import org.martlet.control.operator.Words;

/// What the used space of the disks holds, with all replicas and fragments. The figures add up to
/// the used space, unless the file systems compress.
///
/// @param objectsBytes the bodies of objects and versions
/// @param openUploadsBytes parts of uploads that are neither completed nor aborted; null if they
///     were not counted, and are among the objects
/// @param waitingPartsBytes parts that nothing needs, and that wait for their removal
/// @param deadBytes what compaction and the sweeper will drop
/// @param otherBytes indexes, listings, metadata, quarantine, reserved blocks, and others' files
public record UsedSpace(
    long objectsBytes,
    @Nullable Long openUploadsBytes,
    long waitingPartsBytes,
    long deadBytes,
    long otherBytes) {
  /// What the devices report together.
  ///
  /// @param bodies the bytes of all bodies and fragments
  /// @param dead see [UsedSpace#deadBytes]
  record OnDevices(long bodies, long dead) {
    static OnDevices of(List<DevicesReport.Device> devices) {
      long bodies = 0;
      long dead = 0;
      for (DevicesReport.Device device : devices) {
        bodies +=
            device.stored().policies().values().stream().mapToLong(DevicesReport.Held::bytes).sum();
        VolumesReport volumes = device.stored().volumes();
        long kept = volumes.liveBytes() + volumes.goneBytes();
        dead += Math.max(0, volumes.bytes() - kept);
      }
      return new OnDevices(bodies, dead);
    }
  }

  /// Devices do not know what a body is for. So parts count with the average overhead.
  ///
  /// @param listed what the listings say about parts
  /// @param released the bytes of the parts that the removers are about to remove. Two machines
  ///     count an object that was deleted before the note of its completion had its turn
  static UsedSpace of(
      ClusterStatus.Capacity capacity,
      OnDevices devices,
      Optional<PartsSurvey.Bytes> listed,
      long released) {
    long stored =
        capacity.policies().stream().mapToLong(ClusterStatus.PolicyCapacity::storedBytes).sum();
    double overhead = stored == 0 ? 0 : (double) devices.bodies / stored;
    long unneeded =
        listed
            .map(parts -> Math.max(parts.unneeded(), Math.min(released, parts.unneededAtMost())))
            .orElse(released);
    long waiting = Math.min(devices.bodies, Math.round(unneeded * overhead));
    Optional<Long> open =
        listed.map(
            parts -> Math.min(devices.bodies - waiting, Math.round(parts.open() * overhead)));
    return new UsedSpace(
        devices.bodies - waiting - open.orElse(0L),
        open.orElse(null),
        waiting,
        devices.dead,
        Math.max(0, capacity.usedBytes() - devices.bodies - devices.dead));
  }

  /// The same, where so many bytes of the objects are fragments that no record names any more.
  UsedSpace withDead(long fragments) {
    long dead = Math.min(fragments, objectsBytes);
    return new UsedSpace(
        objectsBytes - dead, openUploadsBytes, waitingPartsBytes, deadBytes + dead, otherBytes);
  }

  /// For people.
  public String text() {
    String objects =
        openUploadsBytes == null
            ? "objects and open uploads " + Words.size(objectsBytes)
            : "objects %s, open uploads %s"
                .formatted(Words.size(objectsBytes), Words.size(openUploadsBytes));
    return "%s, waiting parts %s, dead %s, other %s"
        .formatted(
            objects, Words.size(waitingPartsBytes), Words.size(deadBytes), Words.size(otherBytes));
  }
}
