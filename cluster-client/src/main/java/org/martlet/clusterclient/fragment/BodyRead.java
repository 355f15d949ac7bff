package org.martlet.clusterclient.fragment;

import org.martlet.clusterclient.backend.FragmentDevices;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;

/// What the parts of one read share.
record BodyRead(
    ObjectPath owner,
    CodedBody body,
    FragmentDevices devices,
    FragmentTools tools,
    Hedging hedging,
    Suspects suspects,
    Delays delays) {
  BodyName name() {
    return new BodyName(devices.hash(), body.id());
  }

  long now() {
    return devices.clock().nanos();
  }
}
