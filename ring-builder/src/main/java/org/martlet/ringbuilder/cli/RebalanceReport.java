package org.martlet.ringbuilder.cli;

import com.google.errorprone.annotations.FormatMethod;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.Movement;
import org.martlet.ringbuilder.builder.RebalanceResult;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

/// A rebalance, on a copy or for good, with the state before it.
///
/// @param before not changed by the rebalance
record RebalanceReport(RingBuilder before, RingBuilder after, RebalanceResult result, long seed) {
  /// How many flows of a level to print; the JSON has all of them.
  private static final int FLOWS_SHOWN = 8;

  /// Rebalances a builder, and keeps its earlier state.
  static RebalanceReport of(RingBuilder builder, long seed, InstantSource clock)
      throws RingBuilderException {
    RingBuilder before = builder.copy();
    RebalanceResult result = builder.rebalance(seed, clock);
    return new RebalanceReport(before, builder, result, seed);
  }

  Movement movement() {
    return after.movementSince(before);
  }

  /// One line about the moves and their lower bound.
  String bound() {
    return line(
        "Moves %d replicas, the fewest possible are %d (%d above); %d are left for later"
            + " rebalances.",
        result.changed(), result.fewest(), result.aboveFewest(), result.left());
  }

  /// A description of the moves, with sources and targets.
  List<String> preview() {
    Movement movement = movement();
    List<String> lines = new ArrayList<>();
    lines.add(
        line(
            "Would move %d of %d replicas (%.2f%% of the data) in %d partitions.",
            movement.replicas(), movement.total(), movement.percent(), movement.partitions()));
    lines.add(bound());
    lines.add(
        line(
            "Balance %.2f -> %.2f, dispersion %.2f -> %.2f.",
            before.balance(), result.balance(), before.dispersion(), result.dispersion()));
    for (int moving = 0; moving < movement.partitionsMoving().size(); moving++) {
      int partitions = movement.partitionsMoving().get(moving);
      if (partitions > 0) {
        lines.add(
            line(
                "%d replicas move at once in %9d partitions (%.2f%%)%s",
                moving,
                partitions,
                100.0 * partitions / after.partitionCount(),
                moving > 1 ? ": their devices were removed, or the replicas are new" : ""));
      }
    }
    for (Movement.Level level : movement.levels()) {
      addFlows(level, lines);
    }
    return lines;
  }

  /// The replicas that every region, zone, server and device gives and gets, and the final number
  /// on each device.
  List<String> details() throws RingBuilderException {
    List<String> lines = new ArrayList<>();
    lines.add(
        line(
            "seed %d, overload %.6f of %.6f required",
            seed, after.overload(), after.requiredOverload()));
    for (Movement.Level level : movement().levels()) {
      for (Movement.Traffic traffic : level.traffic()) {
        lines.add(
            line(
                "%s %s: %d replicas arrive, %d leave, %d move inside",
                level.name(),
                traffic.domain(),
                traffic.arriving(),
                traffic.leaving(),
                traffic.inside()));
      }
    }
    Map<DeviceId, Integer> had = before.partitionsByDevice();
    Map<DeviceId, Integer> has = after.partitionsByDevice();
    Map<DeviceId, Double> balances = after.balances();
    for (RingDevice device : after.devices()) {
      lines.add(
          line(
              "device %s: %d -> %d replicas, balance %.2f",
              device.id(),
              had.getOrDefault(device.id(), 0),
              has.getOrDefault(device.id(), 0),
              balances.getOrDefault(device.id(), 0.0)));
    }
    return lines;
  }

  private static void addFlows(Movement.Level level, List<String> lines) {
    if (level.flows().isEmpty()) {
      return;
    }
    lines.add("");
    lines.add(line("%9s  by %s", "replicas", level.name()));
    level.flows().stream()
        .limit(FLOWS_SHOWN)
        .forEach(
            flow ->
                lines.add(
                    line(
                        "%9d  %s -> %s",
                        flow.replicas(),
                        flow.from() == null ? "(nowhere)" : flow.from(),
                        flow.to())));
    int more = level.flows().size() - FLOWS_SHOWN;
    if (more > 0) {
      lines.add(line("%9s  and %d more pairs: see --json", "", more));
    }
  }

  private record Shown(
      boolean written,
      long seed,
      long version,
      int removedDevices,
      int fewestMoves,
      int aboveFewest,
      int left,
      Change balance,
      Change dispersion,
      int movedReplicas,
      int totalReplicas,
      double movedPercent,
      int movedPartitions,
      List<Integer> partitionsByReplicasMovingAtOnce,
      Map<String, Tier> tiers) {}

  private record Change(double before, double after) {}

  private record Tier(List<Movement.Flow> flows, List<Movement.Traffic> domains) {}

  /// @param written whether builder and ring were saved
  Record json(boolean written) {
    Movement moved = movement();
    Map<String, Tier> tiers = new LinkedHashMap<>();
    moved.levels().forEach(one -> tiers.put(one.name(), new Tier(one.flows(), one.traffic())));
    return new Shown(
        written,
        seed,
        after.version(),
        result.removedDevices(),
        result.fewest(),
        result.aboveFewest(),
        result.left(),
        new Change(before.balance(), result.balance()),
        new Change(before.dispersion(), result.dispersion()),
        moved.replicas(),
        moved.total(),
        moved.percent(),
        moved.partitions(),
        moved.partitionsMoving(),
        tiers);
  }

  @FormatMethod
  private static String line(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
