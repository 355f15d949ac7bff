package org.martlet.objectserver.server.device;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.objectserver.store.DueTargets;

/// Knows which replica of an object a device should have.
@FunctionalInterface
public interface ObjectRings {
  /// The number of the replica that a device of this server should have; empty if it is not a
  /// primary of the object, or if the policy has no ring. Quick; any thread.
  OptionalInt replica(int policy, ObjectHash hash, String device);

  /// All primaries of an object; none if the policy has no ring. Quick; any thread.
  default List<DeviceId> primaries(int policy, ObjectHash hash) {
    return List.of();
  }

  /// The index of the fragment that a device of this server should have, by the policy's body ring;
  /// empty if it is not a primary there. Quick; any thread.
  default OptionalInt fragment(int policy, ObjectHash hash, String device) {
    return replica(policy, hash, device);
  }

  /// The targets of a replica's listing updates. Quick; any thread.
  default DueTargets targets(int policy, int replica) {
    return DueTargets.of(replica);
  }

  /// Whether a device of this server may still lack data that the other primaries of an object
  /// have: it became a primary by a ring whose data is still moving. Quick; any thread.
  default boolean isNewcomer(int policy, ObjectHash hash, String device) {
    return false;
  }

  /// Whether a device of this server was a primary of an object by an earlier ring whose data is
  /// still moving. Quick; any thread.
  default boolean wasPrimary(int policy, ObjectHash hash, String device) {
    return false;
  }

  /// Whether the policy's ring has rested, and an object has this many primaries in it.
  /// Quick; any thread.
  default boolean isAtRest(int policy, ObjectHash hash, int primaries) {
    return false;
  }

  /// How long this server has had the policy's ring without a break. Quick; any thread.
  default Duration age(int policy) {
    return Duration.ZERO;
  }
}
