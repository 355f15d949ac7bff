package org.martlet.control.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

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
public record RingPlan(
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
  /// @param copies of partitions that it has now
  /// @param planned the same after the change
  public record Device(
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
  public record Cost(double busiest, String outage) {}
}
