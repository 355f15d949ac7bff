package org.martlet.objectserver.server.fragment;

import org.martlet.common.fragment.FragmentHint;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.http.ServerRequest;
import org.martlet.objectserver.server.device.BodyHolds;
import org.martlet.objectserver.server.device.Device;
import org.martlet.objectserver.server.peer.ReplicationQuery;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.store.DeviceStore;

/// A request about the fragments of one body policy on one device.
record FragmentCall(ServerRequest server, Device device, int policy, ReplicationQuery query) {
  DeviceStore store() {
    return device.store();
  }

  BodyHolds holds() {
    return device.fragments().holds();
  }

  ObjectKey key(FragmentName name) {
    return FragmentRecords.key(policy, name);
  }

  void hint(FragmentName name, FragmentHint.Reason reason) {
    device.fragments().hints().add(policy, name, reason);
  }
}
