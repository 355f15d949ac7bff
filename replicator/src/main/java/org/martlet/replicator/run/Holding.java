package org.martlet.replicator.run;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.martlet.common.device.Horizon;
import org.martlet.common.model.DeviceId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// The data of one space on one local device.
///
/// @param device its name, as in the ring
/// @param ring the present ring of the space
/// @param previous the rings before it, until all data has moved
/// @param isThis recognizes the device in any ring of the space
public record Holding(
    Space space,
    String device,
    Supplier<Ring> ring,
    Supplier<List<Ring>> previous,
    Predicate<RingDevice> isThis,
    SpaceExchange exchange,
    Supplier<Horizon> horizon) {
  /// Tells, for one pass, whether a new ring explains that no primary knows an old record.
  Predicate<RecordEntry> movedByRing() {
    return new FormerPrimaries(this)::vouchFor;
  }

  /// For a pass with this ring.
  FullPeers fullPeers(Ring current) {
    List<Ring> before = previous.get();
    Set<String> labels =
        before.stream()
            .flatMap(any -> any.devices().stream())
            .filter(isThis)
            .map(PeerHealth::label)
            .collect(Collectors.toSet());
    return new FullPeers(current, idIn(current), before, labels);
  }

  void probe(Ring current, RingDevice peer) throws ReplicaFault {
    exchange.peer(peer).differing(current.partPower(), new TreeMap<>());
  }

  /// Its id in a ring.
  DeviceId idIn(Ring current) {
    Optional<RingDevice> found = current.devices().stream().filter(isThis).findFirst();
    return found.map(RingDevice::id).orElse(Pass.NOWHERE);
  }
}
