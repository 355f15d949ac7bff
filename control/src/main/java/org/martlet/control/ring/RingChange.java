package org.martlet.control.ring;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.api.ClusterFacts;
import org.martlet.ringbuilder.builder.RebalanceResult;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;
import org.slf4j.Logger;

/// New weights for devices of a ring, and the rebalance that follows, in memory.
///
/// @param weights the new ones, as they were given
/// @param moving copies of partitions that go to another device at once
/// @param later copies that have to wait for further rebalances
record RingChange(
    RingBuilder before, RingBuilder after, Map<DeviceId, String> weights, int moving, int later) {
  static final String OVERTAKEN =
      "The ring has changed since you looked, so something else would move. Look again.";

  /// The ring as it is.
  static RingChange none(RingBuilder builder) {
    return new RingChange(builder, builder, Map.of(), 0, 0);
  }

  /// @param before stays as it is
  /// @param weights each as `ID:WEIGHT`; without any, this is what is left of earlier changes
  /// @throws IllegalArgumentException if there is no such device, or the ring cannot be like that
  static RingChange of(RingBuilder before, List<String> weights, InstantSource clock) {
    Map<DeviceId, String> changes = changes(before, weights);
    RingBuilder after = before.copy();
    try {
      for (Map.Entry<DeviceId, String> change : changes.entrySet()) {
        after.setWeight(change.getKey(), Double.parseDouble(change.getValue()));
      }
      RebalanceResult result = after.rebalance(1, clock);
      int moving = after.movementSince(before).replicas();
      return new RingChange(before, after, changes, moving, result.left());
    } catch (RingBuilderException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /// The change that an operator has seen as a plan.
  ///
  /// @throws ClusterFacts.Refused if something else would move now, or nothing
  static RingChange ordered(RingBuilder before, ClusterFacts.RingOrder order, InstantSource clock)
      throws ClusterFacts.Refused {
    RingChange change = of(before, order.weights(), clock);
    if (before.version() != order.version() || change.moving() != order.moving()) {
      throw new ClusterFacts.Refused(OVERTAKEN);
    }
    if (change.moving() == 0) {
      throw new ClusterFacts.Refused("Nothing would move now.");
    }
    return change;
  }

  /// Logs that a user has made this change.
  void log(Logger log, String ring, String user) {
    log.info(
        "{} changed the ring {} by the admin API: version {} moves {} replicas of partitions;"
            + " new weights by device: {}",
        user,
        ring,
        after.version(),
        moving,
        weights);
  }

  private static Map<DeviceId, String> changes(RingBuilder builder, List<String> weights) {
    Set<DeviceId> devices =
        builder.devices().stream().map(RingDevice::id).collect(Collectors.toSet());
    Map<DeviceId, String> changes = new LinkedHashMap<>();
    for (String given : weights) {
      String[] parts = given.split(":", 2);
      if (!given.matches("[0-9]{1,5}:[0-9]{1,9}(\\.[0-9]{1,6})?")
          || !devices.contains(new DeviceId(Integer.parseInt(parts[0])))) {
        throw new IllegalArgumentException(
            given + " is not a weight: give the id of a device and a number from 0");
      }
      changes.put(new DeviceId(Integer.parseInt(parts[0])), parts[1]);
    }
    return changes;
  }
}
