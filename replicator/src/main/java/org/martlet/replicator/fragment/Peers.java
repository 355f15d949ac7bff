package org.martlet.replicator.fragment;

import com.google.common.collect.Iterables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DeviceFragments;
import org.martlet.common.fragment.FragmentsHere;
import org.martlet.common.fragment.FragmentsHere.Described;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.FailureDomain;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.run.PeerHealth;

/// The devices of a body ring and of its previous rings, the local one included, during one pass or
/// one batch of hints.
///
/// - Errors: a fault of another device is noted, and gives an empty result. One of the local device
///   is a [LocalFault]; so is a request after the ring has changed.
/// - Threads: any that may block.
final class Peers {
  /// A request to one device.
  interface Call<T> {
    T to(DeviceFragments device) throws ReplicaFault;
  }

  private final Site site;
  private final Ring ring;
  private final List<Ring> previous;
  private final PeerHealth health;
  private final Optional<RingDevice> self;
  private final Map<String, RingDevice> byLabel = new LinkedHashMap<>();
  private final Set<RingDevice> failed = ConcurrentHashMap.newKeySet();
  private final Set<RingDevice> silent = ConcurrentHashMap.newKeySet();

  Peers(Site site, Ring ring) {
    this.site = site;
    this.ring = ring;
    this.previous = site.bodies().rings().previous();
    this.health = site.health();
    this.self = ring.devices().stream().filter(site.device().isThis()).findFirst();
    Stream.concat(Stream.of(ring), previous.stream())
        .flatMap(any -> any.devices().stream())
        .forEach(device -> byLabel.putIfAbsent(PeerHealth.label(device), device));
  }

  Ring ring() {
    return ring;
  }

  boolean isInRing() {
    return self.isPresent();
  }

  Homes homes(PartitionId partition) {
    return site.bodies().homes(ring, partition);
  }

  Homes homes(BodyName body) {
    return homes(ring.partition(body.hash()));
  }

  /// The partitions whose primary the local device is.
  List<PartitionId> ownPartitions() {
    return self.stream()
        .flatMap(
            device ->
                IntStream.range(0, ring.partitionCount())
                    .mapToObj(PartitionId::new)
                    .filter(partition -> ring.isPrimary(partition, device.id())))
        .toList();
  }

  /// The local device with its index, if it is a primary.
  Optional<Place> ownPlace(Homes homes) {
    return self.filter(homes.primaries()::contains)
        .map(device -> new Place(device, homes.indexOf(device)));
  }

  boolean belongsHere(Homes homes, int index) {
    return ownPlace(homes).filter(own -> own.index() == index).isPresent();
  }

  List<RingDevice> all() {
    return List.copyOf(byLabel.values());
  }

  /// Where a proxy may have put a body's fragments: previous primaries, handoffs and primaries.
  List<RingDevice> near(ObjectHash hash) {
    Set<RingDevice> near = new LinkedHashSet<>();
    for (Ring before : previous) {
      before
          .primaries(before.partition(hash))
          .forEach(device -> near.add(byLabel.getOrDefault(PeerHealth.label(device), device)));
    }
    PartitionId partition = ring.partition(hash);
    Iterables.addAll(near, Iterables.limit(ring.handoffs(partition), ring.rows()));
    near.addAll(ring.primaries(partition));
    return List.copyOf(near);
  }

  List<RingDevice> near(PartitionId partition) {
    return near(Leaf.of(partition, ring.partPower()).range().first());
  }

  /// Whether the local device can keep a primary's fragments once the previous rings are forgotten:
  /// it stays, reads find them there, and its machine does not get too many of one body.
  boolean mayStandIn(PartitionId partition, RingDevice home) {
    RingDevice local = self.filter(device -> device.weight() > 0).orElse(null);
    if (local == null) {
      return false;
    }
    Homes homes = homes(partition);
    boolean isFound =
        homes.primaries().contains(local)
            || Iterables.contains(Iterables.limit(ring.handoffs(partition), ring.rows()), local);
    return isFound && (previous.isEmpty() || suits(local, partition, home));
  }

  /// Whether a device's machine can have a primary's fragments, too, and still be lost. So must its
  /// zone and region, if those of the primaries can.
  boolean suits(RingDevice device, PartitionId partition, RingDevice home) {
    Homes homes = homes(partition);
    int spare = homes.scheme().parity();
    return Stream.concat(
            Stream.of(FailureDomain.MACHINE),
            FailureDomain.withAtMost(spare, homes.primaries()).stream())
        .allMatch(
            kind ->
                kind.isShared(device, home)
                    || homes.primaries().stream().filter(one -> kind.isShared(one, device)).count()
                        < spare);
  }

  /// The order in which to read the fragments of a body: the nearest first.
  Spread inOrder(Spread found, BodyName body) {
    Spread rotated = found.rotatedFor(body);
    return self.map(rotated::nearestTo).orElse(rotated);
  }

  /// Whether the local device may rely on a fragment that a handoff has had before. Only a device
  /// that is drained does, and not on one that an earlier ring has drained. Otherwise two devices
  /// with different rings could each rely on the other.
  boolean mayRelyOn(RingDevice handoff) {
    String label = PeerHealth.label(handoff);
    return self.filter(device -> device.weight() > 0).isEmpty()
        && previous.stream()
            .flatMap(before -> before.devices().stream())
            .noneMatch(device -> device.weight() == 0 && PeerHealth.label(device).equals(label));
  }

  boolean isLocal(RingDevice device) {
    return self.filter(device::equals).isPresent();
  }

  boolean mayAsk(RingDevice device) {
    return isLocal(device) || (!silent.contains(device) && health.isUp(device));
  }

  /// Whether a device has answered all that it was asked.
  boolean wasReached(RingDevice device) {
    return !failed.contains(device);
  }

  /// The share of the primaries of the local device's partitions that were reached. NaN if it has
  /// none.
  double shareReached() {
    return ownPartitions().stream()
        .flatMap(partition -> ring.primaries(partition).stream())
        .mapToInt(primary -> wasReached(primary) ? 1 : 0)
        .average()
        .orElse(Double.NaN);
  }

  /// Whether a device of the ring was missed that may only be restarting.
  boolean missedOneBriefly() {
    Instant longAgo = site.now().minus(site.node().interval().multipliedBy(2));
    return silent.stream()
        .anyMatch(device -> isInRing(device) && !health.isSilentSinceBefore(longAgo, device));
  }

  private boolean isInRing(RingDevice device) {
    return device.equals(ring.device(device.id()));
  }

  <T> T askLocal(Call<T> call) throws LocalFault {
    checkCurrent();
    return LocalFault.in(() -> call.to(site.local()));
  }

  <T> Optional<T> ask(RingDevice device, Call<T> call) throws LocalFault {
    if (isLocal(device)) {
      return Optional.of(askLocal(call));
    }
    checkCurrent();
    if (!mayAsk(device)) {
      failed.add(device);
      silent.add(device);
      return Optional.empty();
    }
    try {
      return Optional.of(call.to(site.environment().fragments().apply(device)));
    } catch (ReplicaFault e) {
      note(device, e);
      failed.add(device);
      if (e.isOfDevice()) {
        silent.add(device);
      }
      if (isInRing(device)) {
        health.failed(device, e);
      }
      return Optional.empty();
    }
  }

  /// Reports a fault in the status. A device that has left the ring may be gone for good.
  void note(RingDevice device, ReplicaFault fault) throws LocalFault {
    if (fault.kind() == ReplicaFault.Kind.STOPPED) {
      throw new LocalFault(fault);
    }
    if (isInRing(device)) {
      site.progress().failed(device, fault);
    }
  }

  private void checkCurrent() throws LocalFault {
    if (site.node().stopped().getAsBoolean() || site.bodies().rings().current() != ring) {
      throw new LocalFault(
          new ReplicaFault(ReplicaFault.Kind.STOPPED, "the ring has changed, or the work ends"));
    }
  }

  Optional<FragmentsHere> look(RingDevice device, BodyName body) throws LocalFault {
    return ask(device, there -> there.look(site.policy(), body));
  }

  FragmentsHere lookHere(BodyName body) throws LocalFault {
    return askLocal(local -> local.look(site.policy(), body));
  }

  /// Asks devices in turn what they have of a body.
  Spread find(BodyName body, List<RingDevice> devices) throws LocalFault {
    List<Place> places = new ArrayList<>();
    for (RingDevice device : devices) {
      look(device, body)
          .ifPresent(here -> here.indexes().forEach(index -> places.add(new Place(device, index))));
    }
    return new Spread(site.bodies().scheme(ring), places);
  }

  /// The description in the first fragment that is still there.
  Optional<Described> describe(BodyName body, Spread spread) throws LocalFault {
    for (Place place : spread.places()) {
      Optional<Described> found = look(place.device(), body).flatMap(FragmentsHere::described);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
