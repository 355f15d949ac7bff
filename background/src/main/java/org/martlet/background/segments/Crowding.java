package org.martlet.background.segments;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.martlet.background.backend.Backends;
import org.martlet.common.json.Lenient;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.DevicesReport;
import org.martlet.common.ring.RingDevice;
import tools.jackson.core.JacksonException;

/// Which writes full devices can keep from a majority. Such a write has failed, and reads still
/// return the object before it, for as long as the devices are full. But listings show its row.
///
/// - Source: `docs/adr/0037-full-is-an-ordinary-state.md`.
enum Crowding {
  NONE,
  OVERWRITES,
  DELETIONS;

  /// Asks each object server. A device that is not told of counts as full as the fullest other.
  static Crowding of(Backends backends) throws ReplicaFault {
    Map<String, Map<String, String>> servers = new HashMap<>();
    Crowding worst = NONE;
    for (int policy : backends.policies()) {
      var any = backends.cluster().place(ObjectPath.object("a", "c", "o"), policy);
      List<String> states = new ArrayList<>();
      for (RingDevice device : any.ring().devices()) {
        Map<String, String> told = servers.get(device.address());
        if (told == null) {
          told = states(backends, device);
          servers.put(device.address(), told);
        }
        states.add(told.getOrDefault(device.device(), ""));
      }
      int spare = (any.replicas() - 1) / 2;
      long untold = states.stream().filter(String::isEmpty).count();
      long full = states.stream().filter("full"::equals).count();
      long tight = full + states.stream().filter("low_space"::equals).count();
      if (full > 0 && full + untold > spare) {
        return DELETIONS;
      }
      if (tight > 0 && tight + untold > spare) {
        worst = OVERWRITES;
      }
    }
    return worst;
  }

  /// A server that names a device but not its state is not trusted to have room.
  private static String stateOf(DevicesReport.Device device) {
    return device.state().isEmpty() ? "full" : device.state();
  }

  /// Of the devices of one server, by name.
  private static Map<String, String> states(Backends backends, RingDevice at) throws ReplicaFault {
    Map<String, String> states = new HashMap<>();
    try {
      byte[] report = backends.askServer(at, DevicesReport.PATH).body();
      Lenient.read(report, DevicesReport.class)
          .devices()
          .forEach(device -> states.put(device.device(), stateOf(device)));
      return states;
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.STOPPED) {
        throw e;
      }
      return Map.of();
    } catch (JacksonException e) {
      return Map.of();
    }
  }
}
