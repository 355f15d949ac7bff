package org.martlet.control.layout;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// What the steps of a change copy, if all partitions of a ring are equally large.
///
/// @param bytes all that is copied
/// @param busiest the sum, over the steps, of what the busiest machine sends or rebuilds
/// @param lost the greatest share of a ring's partitions that had all replicas on lost disks
public record Forecast(long bytes, long busiest, double lost) {
  /// @param data by ring, the bytes of one replica of everything
  public static Forecast of(Layout from, List<Layout> steps, Map<String, Long> data) {
    double bytes = 0;
    double busiest = 0;
    Layout before = from;
    for (Layout after : steps) {
      Map<String, Double> sent = new HashMap<>();
      for (LayoutRing ring : before.rings()) {
        Ring next = after.ring(ring.name()).orElseThrow().ring();
        if (next.hasPrimariesOf(ring.ring())) {
          continue;
        }
        double each = (double) data.getOrDefault(ring.name(), 0L) / next.partitionCount();
        if (ring.scheme().isPresent()) {
          moveFragments(ring.ring(), next, lostIn(before, ring), each, sent);
        } else {
          send(ring.ring(), next, lostIn(before, ring), each, sent);
        }
      }
      bytes += sent.values().stream().mapToDouble(Double::doubleValue).sum();
      busiest += sent.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
      before = after;
    }
    double lost =
        from.rings().stream()
            .mapToDouble(ring -> Outage.of(ring, lostIn(from, ring)).withoutReplica())
            .max()
            .orElse(0);
    return new Forecast(Math.round(bytes), Math.round(busiest), lost);
  }

  /// How many partitions the machine sends that sends most, from one ring to the next.
  public static double busiest(Ring before, Ring after) {
    Map<String, Double> sent = new HashMap<>();
    send(before, after, Set.of(), 1, sent);
    return sent.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
  }

  /// A device that a partition leaves sends it; if there is none, the others share the work.
  private static void send(
      Ring before, Ring after, Set<DeviceId> lost, double each, Map<String, Double> sent) {
    for (int part = 0; part < before.partitionCount(); part++) {
      PartitionId partition = new PartitionId(part);
      List<DeviceId> had = before.assigned(partition);
      List<DeviceId> has = after.assigned(partition);
      long copies = has.stream().filter(device -> !had.contains(device)).count();
      if (copies == 0) {
        continue;
      }
      List<RingDevice> living =
          before.primaries(partition).stream().filter(one -> !lost.contains(one.id())).toList();
      List<RingDevice> leaving = living.stream().filter(one -> !has.contains(one.id())).toList();
      List<RingDevice> senders = leaving.isEmpty() ? living : leaving;
      senders.forEach(
          one -> sent.merge(one.address(), copies * each / senders.size(), Double::sum));
    }
  }

  /// A fragment belongs to its row. The old device of the row hands it over; if that is lost, the
  /// new one rebuilds it, within the budget of its own machine.
  private static void moveFragments(
      Ring before, Ring after, Set<DeviceId> lost, double each, Map<String, Double> work) {
    for (int part = 0; part < before.partitionCount(); part++) {
      List<RingDevice> had = before.primaries(new PartitionId(part));
      List<RingDevice> has = after.primaries(new PartitionId(part));
      for (int row = 0; row < had.size(); row++) {
        RingDevice old = had.get(row);
        if (!old.id().equals(has.get(row).id())) {
          work.merge((lost.contains(old.id()) ? has.get(row) : old).address(), each, Double::sum);
        }
      }
    }
  }

  static Set<DeviceId> lostIn(Layout layout, LayoutRing ring) {
    Set<DeviceId> lost = new HashSet<>();
    for (Member member : layout.members()) {
      for (Disk disk : member.disks()) {
        if (member.presenceOf(disk) == Presence.LOST) {
          ring.deviceOf(member, disk).ifPresent(device -> lost.add(device.id()));
        }
      }
    }
    return lost;
  }
}
