package org.martlet.launcher.role;

import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.peer.PolledQueue;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.device.DeviceWatch;
import org.martlet.control.device.LocalDevices;

/// A service of this process, for the background work of the same process.
///
/// @param endpoint its address
/// @param devices opens and closes its devices
/// @param isHere whether it serves a device of a ring
/// @param queues tells when those of an open device change
record LocalServer(
    Endpoint endpoint,
    DeviceWatch devices,
    Predicate<RingDevice> isHere,
    Function<String, PolledQueue.Changes> queues) {
  /// @param port the bound one
  static LocalServer of(
      HttpServerConfig config, int port, DeviceWatch devices, Predicate<RingDevice> isHere) {
    return new LocalServer(
        LocalDevices.reachable(config.host(), port),
        devices,
        isHere,
        device -> PolledQueue.Changes.UNKNOWN);
  }

  LocalServer with(Function<String, PolledQueue.Changes> known) {
    return new LocalServer(endpoint, devices, isHere, known);
  }

  /// Recognizes one of its devices in any ring.
  Predicate<RingDevice> named(String device) {
    return found -> found.device().equals(device) && isHere.test(found);
  }
}
