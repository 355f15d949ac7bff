package org.martlet.replicator.fragment;

import java.util.function.Predicate;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.RingDevice;

/// A local device.
///
/// @param isThis recognizes the device in any ring
public record RepairedDevice(
    String name, Predicate<RingDevice> isThis, DeviceFragments fragments, InTouch inTouch) {
  /// Hears that a pass has ended, by a ring that contains the device.
  public interface InTouch {
    void note() throws ReplicaFault;
  }
}
