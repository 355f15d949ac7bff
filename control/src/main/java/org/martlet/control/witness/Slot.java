package org.martlet.control.witness;

import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;

/// A device of a ring, whichever disk serves as it.
record Slot(String ring, RingDevice device) {
  /// Stays when addresses and names change.
  String key() {
    return ring + "/" + device.id().value();
  }

  String place() {
    return device.address() + "/" + device.device();
  }

  Endpoint server() {
    return new Endpoint(device.ip(), device.port());
  }
}
