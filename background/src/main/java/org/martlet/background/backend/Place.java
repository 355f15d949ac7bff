package org.martlet.background.backend;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.martlet.clusterclient.backend.Placement;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.ring.RingDevice;

/// An account, a container or a version of an object, with its [Placement].
///
/// @param policy the index of an object's storage policy
/// @param version of an object; empty for the current one
public record Place(ObjectPath path, int policy, Placement placement, Optional<VersionId> version) {
  /// One version of the same object.
  public Place of(VersionId other) {
    return new Place(path, policy, placement, Optional.of(other));
  }

  /// The current version of the same object.
  public Place current() {
    return new Place(path, policy, placement, Optional.empty());
  }

  public List<RingDevice> primaries() {
    return placement.primaries();
  }

  /// The position among the primaries, -1 if it is none of them.
  public int indexOf(Predicate<RingDevice> device) {
    for (int i = 0; i < placement.replicas(); i++) {
      if (device.test(primaries().get(i))) {
        return i;
      }
    }
    return -1;
  }
}
