package org.martlet.clusterclient.object;

import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.DeviceChange;

/// The object that one operation changes, and what all requests of that operation have in common.
public interface Target {
  ObjectPath path();

  /// The storage policy's index.
  int policy();

  /// The time with an offset that distinguishes it from that of other operations.
  Timestamp unique(Timestamp at);

  /// A new clock must be later than this one, whatever the proxy's time is.
  default Timestamp floor() {
    return Timestamp.ZERO;
  }

  /// Whether each write or deletion adds a version, whose id is the clock of that change.
  default boolean keepsVersions() {
    return false;
  }

  /// A request without a body for the devices.
  BackendRequest request(DeviceChange change);
}
