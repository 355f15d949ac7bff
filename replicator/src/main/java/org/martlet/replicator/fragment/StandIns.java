package org.martlet.replicator.fragment;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.ring.FailureDomain;
import org.martlet.common.ring.RingDevice;

/// The handoffs that can keep a fragment while its primary is full.
///
/// - Invariant: reads find the fragment there, the device has no other fragment of the body, and no
///   machine, zone or region gets more of them than the ring gives to one. So the body survives the
///   same faults as on its primaries.
/// - Source: `docs/adr/0037-full-is-an-ordinary-state.md`.
record StandIns(Peers peers, FragmentName name, RingDevice home) {

  /// Those that the ring allows, best first.
  List<RingDevice> candidates() {
    return handoffs()
        .filter(device -> !peers.isLocal(device) && peers.suits(device, partition(), home))
        .filter(device -> fits(device, List.of()))
        .toList();
  }

  /// Whether a candidate fits beside the fragments that devices keep for other primaries now.
  boolean fitsNow(RingDevice candidate) throws LocalFault {
    List<RingDevice> staying =
        Stream.concat(handoffs(), homes().primaries().stream())
            .filter(device -> !device.equals(home))
            .toList();
    List<Place> found = peers.find(name.body(), staying).places();
    return staying.stream().allMatch(peers::wasReached) && fits(candidate, found);
  }

  private boolean fits(RingDevice candidate, List<Place> found) {
    Homes homes = homes();
    List<Place> others = new ArrayList<>(found);
    homes.primaries().forEach(primary -> others.add(new Place(primary, homes.indexOf(primary))));
    others.removeIf(place -> place.index() == name.index());
    return load(others, RingDevice::id, candidate) == 0
        && Stream.of(FailureDomain.values())
            .allMatch(kind -> load(others, kind::of, candidate) < kind.most(homes.primaries()));
  }

  /// How many different fragments share a failure domain with a device.
  private static long load(List<Place> places, Function<RingDevice, Object> domain, RingDevice of) {
    return places.stream()
        .filter(place -> domain.apply(place.device()).equals(domain.apply(of)))
        .map(Place::index)
        .distinct()
        .count();
  }

  private Stream<RingDevice> handoffs() {
    return Streams.stream(peers.ring().handoffs(partition()))
        .limit(peers.ring().rows())
        .filter(device -> device.weight() > 0);
  }

  private Homes homes() {
    return peers.homes(partition());
  }

  private PartitionId partition() {
    return peers.ring().partition(name.body().hash());
  }
}
