package org.martlet.control.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Says what has happened in a cluster between two looks at it.
final class Events {
  private static final Map<String, String> STATES =
      Map.of(
          "online", "is online",
          "low_space", "has little space left",
          "opening", "is being opened",
          "hung", "hangs",
          "no_answer", "does not answer",
          "not_mounted", "is not mounted",
          "missing", "is missing on its server");

  /// @param time of the later look
  /// @param about a node, a device or a ring
  record Event(String time, String about, String text) {}

  private final ClusterStatus before;
  private final ClusterStatus now;
  private final List<Event> found = new ArrayList<>();

  private Events(ClusterStatus before, ClusterStatus now) {
    this.before = before;
    this.now = now;
  }

  static List<Event> between(ClusterStatus before, ClusterStatus now) {
    Events events = new Events(before, now);
    events.nodes();
    events.devices();
    events.rings();
    return events.found;
  }

  private void add(String about, String text) {
    found.add(new Event(now.time(), about, text));
  }

  private void nodes() {
    Map<String, ClusterStatus.Node> earlier = new HashMap<>();
    before.processes().forEach(node -> node.addresses().forEach(one -> earlier.put(one, node)));
    for (ClusterStatus.Node node : now.processes()) {
      ClusterStatus.Node then =
          node.addresses().stream()
              .map(earlier::get)
              .filter(Objects::nonNull)
              .findFirst()
              .orElse(null);
      if (then == null) {
        add(node.address(), "has joined the cluster");
      } else if (then.reachable() && !node.reachable()) {
        add(node.address(), "does not answer: " + node.fault());
      } else if (!then.reachable() && node.reachable()) {
        add(node.address(), "answers again");
      } else if (isYounger(node.uptimeSeconds(), then.uptimeSeconds())) {
        boolean same = Objects.equals(node.version(), then.version());
        add(node.address(), "was restarted" + (same ? "" : ", with version " + node.version()));
      }
    }
  }

  private static boolean isYounger(@Nullable Long uptime, @Nullable Long before) {
    return uptime != null && before != null && uptime < before;
  }

  /// Leaves out devices whose servers do not answer: that is an event of the server.
  private void devices() {
    Map<String, String> earlier = new HashMap<>();
    before.devices().forEach(device -> earlier.put(name(device), device.state()));
    for (ClusterStatus.Device device : now.devices()) {
      String then = earlier.getOrDefault(name(device), "unknown");
      String state = device.state();
      if (!then.equals("unknown") && !state.equals("unknown") && !then.equals(state)) {
        String reason = device.reason() == null ? "" : ": " + device.reason();
        add(name(device), STATES.getOrDefault(state, "is " + state) + reason);
      }
    }
  }

  private static String name(ClusterStatus.Device device) {
    return device.node() + " " + device.device();
  }

  private void rings() {
    Map<String, ClusterStatus.RingState> earlier = new HashMap<>();
    before.rings().forEach(ring -> earlier.put(ring.ring(), ring));
    for (ClusterStatus.RingState ring : now.rings()) {
      ClusterStatus.RingState then = earlier.get(ring.ring());
      String about = "ring " + ring.ring();
      if (then == null || ring.version() > then.version()) {
        add(about, "version " + ring.version() + " is in force");
      } else if (ring.settled() && !then.settled() && ring.version() == then.version()) {
        add(about, "no device has data that belongs elsewhere by version " + ring.version());
      }
    }
  }
}
