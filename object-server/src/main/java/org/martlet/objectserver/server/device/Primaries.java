package org.martlet.objectserver.server.device;

import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.UploadNames;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DueTargets;

/// The roles of this server's devices, by its own rings.
public record Primaries(ObjectRings rings) {
  public boolean isPrimary(int policy, ObjectHash hash, Device device) {
    return rings.replica(policy, hash, device.name()).isPresent();
  }

  public boolean wasPrimary(int policy, ObjectHash hash, Device device) {
    return rings.wasPrimary(policy, hash, device.name());
  }

  public boolean isNewcomer(int policy, ObjectHash hash, Device device) {
    return rings.isNewcomer(policy, hash, device.name());
  }

  /// Whether a name is used again at once after damage that has left no loss record. No client can
  /// overwrite the cluster's own objects, and an only replica has no repair to wait for.
  public boolean beginsAnew(ObjectPath path, ObjectKey key, Device device) {
    return !UploadNames.isOfTenant(path.account())
        && rings.primaries(key.policy(), key.hash()).size() == 1
        && !isNewcomer(key.policy(), key.hash(), device);
  }

  /// The container replica that gets the device's listing updates for an object.
  public DueTargets target(int policy, ObjectHash hash, Device device) {
    int replica = rings.replica(policy, hash, device.name()).orElse(0);
    return DueTargets.of(replica % DueTargets.LIMIT);
  }

  /// The first hash of a partition.
  public static ObjectHash first(PartitionId partition, int partPower) {
    long high = partPower == 0 ? 0 : (long) partition.value() << (Long.SIZE - partPower);
    return new ObjectHash(high, 0);
  }
}
