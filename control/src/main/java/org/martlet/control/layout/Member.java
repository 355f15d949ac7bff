package org.martlet.control.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;

/// A machine of the cluster. Its address and the port of its object server identify it.
///
/// @param address an IP address, IPv6 without brackets, or a host name
/// @param proxy where it serves clients, if it does
public record Member(
    String address,
    Ports ports,
    Optional<Endpoint> proxy,
    Zone zone,
    Presence presence,
    List<Disk> disks) {
  public Member {
    if (!address.matches("[A-Za-z0-9.:_%-]{1,253}")) {
      throw new IllegalArgumentException("not an address or a host name: \"" + address + "\"");
    }
    disks = List.copyOf(disks);
    if (disks.stream().map(Disk::name).distinct().count() < disks.size()) {
      throw new IllegalArgumentException("two disks of " + address + " have the same name");
    }
  }

  /// A machine as it reports itself.
  ///
  /// @param zone empty if the machine is a zone of its own
  public static Member of(
      String address, Ports ports, Optional<Endpoint> proxy, String zone, List<Disk> disks) {
    return new Member(address, ports, proxy, Zone.named(zone), Presence.STAYING, disks);
  }

  /// Its object server, which identifies it.
  public Endpoint endpoint() {
    return new Endpoint(address, ports.object());
  }

  /// What operators call it: its address, with the port unless that is the usual one.
  public String name() {
    return ports.object() == Ports.USUAL.object() ? address : endpoint().toString();
  }

  public Optional<Disk> disk(String name) {
    return disks.stream().filter(disk -> disk.name().equals(name)).findFirst();
  }

  /// Whether one of its disks stays, also considering the machine.
  public Presence presenceOf(Disk disk) {
    return disk.presence().within(presence);
  }

  public Member with(Presence other) {
    return new Member(address, ports, proxy, zone, other, disks);
  }

  /// With a new disk, or with the new size of a known one, whose presence stays as it is.
  public Member with(Disk reported) {
    if (disk(reported.name()).isPresent()) {
      return changing(reported.name(), known -> known.resized(reported.bytes()));
    }
    List<Disk> more = new ArrayList<>(disks);
    more.add(reported);
    return withDisks(more);
  }

  /// @throws IllegalArgumentException if it has no disk of that name
  public Member changing(String name, UnaryOperator<Disk> change) {
    if (disk(name).isEmpty()) {
      throw new IllegalArgumentException(
          "%s has no disk %s, only %s"
              .formatted(name(), name, String.join(", ", disks.stream().map(Disk::name).toList())));
    }
    return withDisks(
        disks.stream().map(disk -> disk.name().equals(name) ? change.apply(disk) : disk).toList());
  }

  Member in(Zone other) {
    return new Member(address, ports, proxy, other, presence, disks);
  }

  Member withDisks(List<Disk> others) {
    return new Member(address, ports, proxy, zone, presence, others);
  }

  /// Whether a device of a ring is in this machine.
  public boolean has(String ring, RingDevice device) {
    return device.ip().equals(address) && device.port() == ports.of(ring);
  }
}
