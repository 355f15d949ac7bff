package org.martlet.launcher.layout;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// What the failure of some devices costs.
///
/// @param withoutMajority the share of partitions that cannot be read or written meanwhile
/// @param withoutReplica the share that is lost if the devices do not come back
public record Outage(double withoutMajority, double withoutReplica) {
  private static final Outage NONE = new Outage(0, 0);

  /// The worst that the failure of one disk does.
  public static Outage ofDisk(Layout layout) {
    return worst(layout, (member, device) -> device.id());
  }

  /// The worst that the failure of one machine does.
  public static Outage ofMachine(Layout layout) {
    return worst(layout, (member, device) -> member.endpoint());
  }

  /// The worst that the failure of one zone does.
  public static Outage ofZone(Layout layout) {
    return worst(layout, (member, device) -> member.zone());
  }

  /// @param domain equal for devices that fail together
  private static Outage worst(Layout layout, BiFunction<Member, RingDevice, Object> domain) {
    Outage worst = NONE;
    for (LayoutRing ring : layout.rings()) {
      for (Set<DeviceId> devices : domains(layout, ring, domain)) {
        Outage one = of(ring.ring(), devices);
        worst =
            new Outage(
                Math.max(worst.withoutMajority, one.withoutMajority),
                Math.max(worst.withoutReplica, one.withoutReplica));
      }
    }
    return worst;
  }

  private static Collection<Set<DeviceId>> domains(
      Layout layout, LayoutRing ring, BiFunction<Member, RingDevice, Object> domain) {
    return layout.members().stream()
        .flatMap(
            member ->
                ring.devicesOf(member).stream()
                    .map(device -> Map.entry(domain.apply(member, device), device.id())))
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())))
        .values();
  }

  static Outage of(Ring ring, Set<DeviceId> failed) {
    int withoutMajority = 0;
    int withoutReplica = 0;
    for (int part = 0; part < ring.partitionCount(); part++) {
      List<DeviceId> primaries = ring.assigned(new PartitionId(part));
      long left = primaries.stream().filter(device -> !failed.contains(device)).count();
      withoutMajority += left <= primaries.size() / 2 ? 1 : 0;
      withoutReplica += left == 0 ? 1 : 0;
    }
    double all = ring.partitionCount();
    return new Outage(withoutMajority / all, withoutReplica / all);
  }
}
