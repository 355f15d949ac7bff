package org.martlet.control.layout;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.operator.Words;

/// What the failure of some devices costs.
///
/// @param withoutMajority the share of partitions that cannot be read or written meanwhile
/// @param withoutReplica the share that is lost if the devices do not come back
/// @param withoutNewest the share whose newest writes may be lost then, because these devices alone
///     can acknowledge one
public record Outage(double withoutMajority, double withoutReplica, double withoutNewest) {
  static final Outage NONE = new Outage(0, 0);

  public Outage(double withoutMajority, double withoutReplica) {
    this(withoutMajority, withoutReplica, 0);
  }

  /// The worst that the failure of one disk does.
  public static Outage ofDisk(Layout layout) {
    return worst(layout, (member, device) -> device.id());
  }

  /// The worst that the failure of one machine does.
  public static Outage ofMachine(Layout layout) {
    return worst(layout, (member, device) -> member.endpoint());
  }

  /// What the failure of each group of machines does.
  static List<Outage> ofEach(Layout layout, List<List<Member>> groups) {
    List<Outage> outages = new ArrayList<>(Collections.nCopies(groups.size(), NONE));
    for (LayoutRing ring : layout.rings()) {
      HeldPartitions held = new HeldPartitions(ring.ring());
      for (int i = 0; i < groups.size(); i++) {
        Set<DeviceId> failed =
            groups.get(i).stream()
                .flatMap(member -> ring.devicesOf(member).stream())
                .map(RingDevice::id)
                .collect(Collectors.toSet());
        outages.set(i, outages.get(i).max(of(ring.ring(), ring.scheme(), held.of(failed), failed)));
      }
    }
    return outages;
  }

  /// The worst that the failure of one machine and of a disk of another does.
  public static Outage ofDiskAndMachine(Layout layout) {
    return layout.rings().stream()
        .map(ring -> ofDiskAndMachine(layout, ring))
        .reduce(NONE, Outage::max);
  }

  /// The same for the data of one ring.
  public static Outage ofDiskAndMachine(Layout layout, LayoutRing ring) {
    Optional<Integer> k = ring.scheme().map(Scheme::data);
    HeldPartitions held = new HeldPartitions(ring.ring());
    // With fewer than three replicas, one disk harms partitions that the machine has no part in.
    boolean isFragile = k.isEmpty() && ring.replicas() < Layout.REPLICAS;
    Outage worst = NONE;
    for (Set<DeviceId> machine : domains(layout, ring, (member, device) -> member.address())) {
      int[] parts =
          isFragile ? IntStream.range(0, ring.ring().partitionCount()).toArray() : held.of(machine);
      worst =
          worst.max(
              new Outage(
                  withWorstDisk(ring.ring(), parts, machine, all -> k.orElse(all / 2 + 1)),
                  withWorstDisk(ring.ring(), parts, machine, all -> k.orElse(1))));
    }
    return worst;
  }

  /// The share of partitions with too few devices, if one more fails besides these.
  ///
  /// @param parts those that can be affected
  /// @param needed by the number of a partition's devices
  private static double withWorstDisk(
      Ring ring, int[] parts, Set<DeviceId> failed, IntUnaryOperator needed) {
    int anyway = 0;
    Map<DeviceId, Integer> dependent = new HashMap<>();
    for (int part : parts) {
      List<DeviceId> primaries = ring.assigned(new PartitionId(part));
      List<DeviceId> left = primaries.stream().filter(one -> !failed.contains(one)).toList();
      int spare = left.size() - needed.applyAsInt(primaries.size());
      if (spare < 0) {
        anyway++;
      } else if (spare == 0) {
        left.forEach(device -> dependent.merge(device, 1, Integer::sum));
      }
    }
    int worst = dependent.values().stream().max(Integer::compare).orElse(0);
    return (double) (anyway + worst) / ring.partitionCount();
  }

  /// The same for a ring without a record, whose machines are its addresses.
  public static Outage ofAddress(Ring ring, Optional<Scheme> scheme) {
    return worst(
        ring,
        scheme,
        ring.devices().stream()
            .collect(
                Collectors.groupingBy(
                    RingDevice::ip, Collectors.mapping(RingDevice::id, Collectors.toSet())))
            .values());
  }

  /// The worst that the failure of one machine does at any time of a change. At its beginning, the
  /// replicas of lost disks are missing, too.
  public static Outage ofMachineDuring(Layout from, List<Layout> steps) {
    Outage worst = NONE;
    Set<LayoutRing> judged = new HashSet<>();
    for (Layout step : steps) {
      for (LayoutRing ring : step.rings()) {
        if (judged.add(ring)) {
          worst =
              worst.max(
                  worst(
                      ring.ring(),
                      ring.scheme(),
                      domains(step, ring, (member, device) -> member.endpoint())));
        }
      }
    }
    for (LayoutRing ring : from.rings()) {
      Set<DeviceId> lost = Forecast.lostIn(from, ring);
      List<Set<DeviceId>> failures =
          domains(from, ring, (member, device) -> member.endpoint()).stream()
              .<Set<DeviceId>>map(devices -> Sets.union(devices, lost).immutableCopy())
              .toList();
      worst = worst.max(worst(ring.ring(), ring.scheme(), failures));
    }
    return worst;
  }

  public Outage max(Outage other) {
    return new Outage(
        Math.max(withoutMajority, other.withoutMajority),
        Math.max(withoutReplica, other.withoutReplica),
        Math.max(withoutNewest, other.withoutNewest));
  }

  public String inWords() {
    if (withoutMajority == 0) {
      return "nothing is lost, and all requests are served";
    }
    String away = share(withoutMajority) + " is unavailable until it is back";
    String newest = "the newest writes to " + share(withoutNewest) + " may be lost";
    if (withoutReplica == 0) {
      return withoutNewest == 0
          ? "nothing is lost, but " + away
          : away + "; if it stays away, " + newest;
    }
    return away
        + "; if it stays away, "
        + share(withoutReplica)
        + " is lost"
        + (withoutNewest == 0 || withoutReplica == 1 ? "" : ", and " + newest);
  }

  private static String share(double share) {
    return share == 1 ? "all data" : Words.percent(share) + " of the data";
  }

  /// @param domain equal for devices that fail together
  private static Outage worst(Layout layout, BiFunction<Member, RingDevice, Object> domain) {
    return layout.rings().stream()
        .map(ring -> worst(ring.ring(), ring.scheme(), domains(layout, ring, domain)))
        .reduce(NONE, Outage::max);
  }

  private static Outage worst(
      Ring ring, Optional<Scheme> scheme, Collection<Set<DeviceId>> failures) {
    HeldPartitions held = new HeldPartitions(ring);
    return failures.stream()
        .map(failed -> of(ring, scheme, held.of(failed), failed))
        .reduce(NONE, Outage::max);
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

  static Outage of(LayoutRing ring, Set<DeviceId> failed) {
    return failed.isEmpty() ? NONE : worst(ring.ring(), ring.scheme(), List.of(failed));
  }

  /// @param scheme that of a fragment ring, whose bodies need k fragments instead of a majority
  private static Outage of(Ring ring, Optional<Scheme> scheme, int[] parts, Set<DeviceId> failed) {
    int withoutMajority = 0;
    int withoutReplica = 0;
    int withoutNewest = 0;
    for (int part : parts) {
      List<DeviceId> primaries = ring.assigned(new PartitionId(part));
      int left = 0;
      for (DeviceId device : primaries) {
        left += failed.contains(device) ? 0 : 1;
      }

      withoutMajority += left < scheme.map(Scheme::data).orElse(primaries.size() / 2 + 1) ? 1 : 0;
      withoutReplica += left < scheme.map(Scheme::data).orElse(1) ? 1 : 0;
      boolean isOutvoted = scheme.isEmpty() && left > 0 && 2 * left < primaries.size();
      withoutNewest += isOutvoted && machines(ring, part, failed) > 1 ? 1 : 0;
    }
    double all = ring.partitionCount();
    return new Outage(withoutMajority / all, withoutReplica / all, withoutNewest / all);
  }

  /// One machine alone acknowledges no write, however many replicas it has.
  private static long machines(Ring ring, int part, Set<DeviceId> failed) {
    return ring.primaries(new PartitionId(part)).stream()
        .filter(one -> failed.contains(one.id()))
        .map(RingDevice::ip)
        .distinct()
        .count();
  }
}
