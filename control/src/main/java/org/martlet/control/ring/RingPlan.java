package org.martlet.control.ring;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.peer.Budget;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.layout.Forecast;
import org.martlet.control.layout.Outage;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

/// A ring, and what a change would move in it, for the web console.
///
/// @param partitions how many the ring has
/// @param copies of all partitions together
/// @param moving copies that would go to another device at once
/// @param later copies that would have to wait for further rebalances
/// @param waitSeconds how long until every partition may move
/// @param dispersion percentage of the copies that could be on a more distant device
/// @param plannedDispersion the same after the change
/// @param bytesPerSecond what a machine sends by default
/// @param cost null if nothing moves
/// @param commands that make the change; empty if there is none
/// @param obstacle why the console cannot make the change; null if it can
record RingPlan(
    String ring,
    long version,
    int partitions,
    int copies,
    int moving,
    int later,
    long waitSeconds,
    double dispersion,
    double plannedDispersion,
    List<Device> devices,
    long bytesPerSecond,
    @Nullable Cost cost,
    List<String> commands,
    @Nullable String obstacle) {
  private static final String PLAIN = "[A-Za-z0-9_./:-]+";

  /// @param copies of partitions that it has now
  /// @param planned the same after the change
  record Device(
      int id,
      String node,
      String device,
      int region,
      int zone,
      double weight,
      double newWeight,
      int copies,
      int planned) {}

  /// @param busiest the partitions that the machine sends that sends most
  /// @param outage what the failure of a machine costs afterwards
  record Cost(double busiest, String outage) {}

  private static Cost cost(RingChange change, Optional<Scheme> scheme) {
    try {
      Ring after = change.after().copy().toWrittenRing();
      return new Cost(
          Forecast.busiest(change.before().copy().toWrittenRing(), after),
          Outage.ofAddress(after, scheme).inWords());
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static RingPlan of(
      String name,
      Optional<Scheme> scheme,
      RingChange change,
      @Nullable String obstacle,
      InstantSource clock) {
    RingBuilder before = change.before();
    return new RingPlan(
        name,
        before.version(),
        before.partitionCount(),
        before.partitionsByDevice().values().stream().mapToInt(n -> n).sum(),
        change.moving(),
        change.later(),
        before.minPartTimeLeft(clock).toSeconds(),
        before.dispersion(),
        change.after().dispersion(),
        devices(before, change.after()),
        Budget.USUAL_RATE.bytes(),
        change.moving() == 0 ? null : cost(change, scheme),
        commands(name, change),
        obstacle);
  }

  private static List<Device> devices(RingBuilder before, RingBuilder after) {
    Map<DeviceId, Integer> copies = before.partitionsByDevice();
    Map<DeviceId, Integer> planned = after.partitionsByDevice();
    Map<DeviceId, RingDevice> changed = new LinkedHashMap<>();
    after.devices().forEach(device -> changed.put(device.id(), device));
    return before.devices().stream()
        .map(
            device ->
                new Device(
                    device.id().value(),
                    device.address(),
                    device.device(),
                    device.region(),
                    device.zone(),
                    device.weight(),
                    changed.getOrDefault(device.id(), device).weight(),
                    copies.getOrDefault(device.id(), 0),
                    planned.getOrDefault(device.id(), 0)))
        .toList();
  }

  private static List<String> commands(String name, RingChange change) {
    if (change.weights().isEmpty() && change.moving() == 0) {
      return List.of();
    }
    List<String> commands = new ArrayList<>();
    String builder = "martlet ring-builder " + name + ".builder ";
    for (RingDevice device : change.before().devices()) {
      String weight = change.weights().get(device.id());
      if (weight != null) {
        String place =
            "r%dz%d-%s/%s"
                .formatted(device.region(), device.zone(), device.address(), device.device());
        commands.add(builder + "set_weight --yes " + quoted(place) + " " + weight);
      }
    }
    commands.add(builder + "rebalance");
    commands.add("martlet ring push " + name + ".ring.gz");
    return commands;
  }

  private static String quoted(String argument) {
    return argument.matches(PLAIN) ? argument : "'" + argument.replace("'", "'\\''") + "'";
  }
}
