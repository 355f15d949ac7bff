package org.martlet.control.layout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.RingBuilder;

/// Makes the record for rings that were made by hand. It describes them as they are: every device
/// keeps its weight and its zone, and every ring its replicas.
public final class Adoption {
  private final Optional<Layout> known;
  private final Function<RingDevice, Optional<Long>> sizes;
  private final List<LayoutRing> rings;

  /// A device of one ring.
  private record Placed(LayoutRing ring, RingDevice device) {}

  /// What the devices of one machine have in common.
  private record Place(String address, int region, int zone) {}

  private Adoption(
      Optional<Layout> known,
      Map<String, RingBuilder> builders,
      Function<String, Optional<Scheme>> schemes,
      Function<RingDevice, Optional<Long>> sizes) {
    this.known = known;
    this.sizes = sizes;
    this.rings =
        builders.entrySet().stream()
            .map(e -> ring(e.getKey(), e.getValue(), schemes.apply(e.getKey())))
            .toList();
  }

  /// @param known the record so far; what it says beyond its rings stays
  /// @param builders of the rings in force, by name
  /// @param schemes of the fragment rings, by name
  /// @param sizes in bytes, as far as the servers tell them
  /// @throws IllegalArgumentException if a record cannot describe these rings
  public static Layout of(
      Optional<Layout> known,
      Map<String, RingBuilder> builders,
      Function<String, Optional<Scheme>> schemes,
      Function<RingDevice, Optional<Long>> sizes) {
    return new Adoption(known, builders, schemes, sizes).layout();
  }

  private LayoutRing ring(String name, RingBuilder builder, Optional<Scheme> scheme) {
    LayoutRing before = known.flatMap(layout -> layout.ring(name)).orElse(null);
    if (before != null) {
      LayoutRing after = before.with(builder);
      return after.replicas() == before.replicas() ? after : after.wanting(after.replicas());
    }
    double bytes = 0;
    double weight = 0;
    for (RingDevice device : builder.devices()) {
      if (device.weight() > 0 && sizes.apply(device).isPresent()) {
        bytes += sizes.apply(device).get();
        weight += device.weight();
      }
    }
    if (weight == 0) {
      throw new IllegalArgumentException("no server tells the size of a disk of the ring " + name);
    }
    return new LayoutRing(name, builder, builder.replicas(), bytes / weight, scheme);
  }

  private Layout layout() {
    Map<Place, List<Placed>> machines = new LinkedHashMap<>();
    Map<String, Place> servers = new HashMap<>();
    for (LayoutRing ring : rings) {
      if (ring.ring().nextPartPower().isPresent()) {
        throw new IllegalArgumentException(
            "the part power of the ring " + ring.name() + " is being increased: finish that first");
      }
      for (RingDevice device : ring.ring().devices()) {
        Place place = new Place(device.ip(), device.region(), device.zone());
        if (!servers.computeIfAbsent(device.address(), server -> place).equals(place)) {
          throw new IllegalArgumentException(
              device.address() + " has devices in several zones, but a machine is in one");
        }
        machines.computeIfAbsent(place, key -> new ArrayList<>()).add(new Placed(ring, device));
      }
    }
    Map<Endpoint, Member> members = new LinkedHashMap<>();
    known.stream()
        .flatMap(layout -> layout.members().stream())
        .forEach(member -> members.put(member.endpoint(), member));
    List<Member> found =
        machines.entrySet().stream().map(one -> member(one.getKey(), one.getValue())).toList();
    members.values().removeIf(member -> wasInRings(member) && !isAmong(found, member));
    found.forEach(member -> members.put(member.endpoint(), member));
    return new Layout(
        known.map(Layout::revision).orElse(1L),
        List.copyOf(members.values()),
        rings,
        known.map(Layout::policies).orElse(List.of()),
        known.map(Layout::settings).orElse(""));
  }

  private boolean wasInRings(Member member) {
    return known.filter(layout -> layout.isInRings(member)).isPresent();
  }

  private static boolean isAmong(List<Member> members, Member member) {
    return members.stream().anyMatch(one -> one.endpoint().equals(member.endpoint()));
  }

  private Member member(Place place, List<Placed> devices) {
    Ports ports =
        new Ports(
            port(place, devices, Layout.OBJECT),
            port(place, devices, Layout.CONTAINER),
            port(place, devices, Layout.ACCOUNT));
    Optional<Member> before =
        known.flatMap(layout -> layout.member(new Endpoint(place.address(), ports.object())));
    Map<String, List<Placed>> byDisk =
        devices.stream()
            .collect(
                Collectors.groupingBy(
                    one -> one.device().device(), TreeMap::new, Collectors.toList()));
    Stream<Disk> waiting =
        before.stream()
            .flatMap(
                member ->
                    member.disks().stream()
                        .filter(disk -> !byDisk.containsKey(disk.name()))
                        .filter(disk -> !known.orElseThrow().isInRings(member, disk)));
    Stream<Disk> placed =
        byDisk.entrySet().stream()
            .map(disk -> disk(before.flatMap(one -> one.disk(disk.getKey())), disk.getValue()));
    return new Member(
        place.address(),
        ports,
        before.flatMap(Member::proxy),
        before
            .map(Member::zone)
            .filter(zone -> zone.region() == place.region() && zone.number() == place.zone())
            .orElse(zoneOf(place)),
        before.map(Member::presence).orElse(Presence.STAYING),
        Stream.concat(placed, waiting).toList());
  }

  private Zone zoneOf(Place place) {
    Optional<String> region =
        known.stream()
            .flatMap(layout -> layout.members().stream())
            .map(Member::zone)
            .filter(zone -> zone.region() == place.region())
            .findFirst()
            .flatMap(Zone::regionName);
    return new Zone(
        "r" + place.region() + "z" + place.zone(), place.region(), place.zone(), region);
  }

  /// @param kind the name of a ring, without the number of a storage policy
  private static int port(Place place, List<Placed> devices, String kind) {
    List<Integer> ports =
        devices.stream()
            .filter(one -> kind.equals(one.ring().hasObjects() ? Layout.OBJECT : one.ring().name()))
            .map(one -> one.device().port())
            .distinct()
            .toList();
    if (ports.size() > 1) {
      throw new IllegalArgumentException(
          "%s has %s servers at the ports %s in one zone, but a machine has one"
              .formatted(place.address(), kind, ports));
    }
    return ports.isEmpty() ? Ports.USUAL.of(kind) : ports.getFirst();
  }

  private Disk disk(Optional<Disk> before, List<Placed> devices) {
    Disk plain = Disk.of(devices.getFirst().device().device(), size(before, devices));
    Disk disk = plain.with(before.map(Disk::presence).orElse(Presence.STAYING));
    for (LayoutRing ring : rings) {
      double weight =
          devices.stream()
              .filter(one -> one.ring().equals(ring))
              .mapToDouble(one -> one.device().weight())
              .sum();
      if (weight != LayoutRing.weightOf(ring.name(), plain, ring.bytesPerWeight())) {
        disk = disk.withWeight(ring.name(), weight);
      }
    }
    return disk;
  }

  /// Of a disk that does not answer, the weight tells the size.
  private long size(Optional<Disk> before, List<Placed> devices) {
    Placed last = devices.getLast();
    return before
        .map(Disk::bytes)
        .or(() -> devices.stream().flatMap(one -> sizes.apply(one.device()).stream()).findFirst())
        .orElse(Math.max(1, Math.round(last.device().weight() * last.ring().bytesPerWeight())));
  }
}
