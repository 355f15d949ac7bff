package org.martlet.control.health;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.cluster.Cluster;

/// How many primaries of a ring a request needs.
///
/// @param name of the ring
/// @param previous its versions whose data may still move
record Quorum(String name, Of of, Ring ring, List<Ring> previous) {
  /// What the ring places.
  sealed interface Of {
    record Listings() implements Of {}

    record Records(int policy) implements Of {}

    /// @param needed fragments that give a body back
    record Fragments(int policy, int needed) implements Of {}
  }

  static List<Quorum> of(Cluster cluster) {
    List<Quorum> all = new ArrayList<>();
    for (StoragePolicy policy : cluster.policies().all()) {
      all.add(of(policy.ringName(), new Of.Records(policy.index()), cluster.objectRing(policy)));
      policy
          .erasure()
          .map(scheme -> new Of.Fragments(policy.index(), scheme.data()))
          .ifPresent(kind -> all.add(of(policy.bodyRingName(), kind, cluster.bodyRing(policy))));
    }
    all.add(of("container", new Of.Listings(), cluster.containerRing()));
    all.add(of("account", new Of.Listings(), cluster.accountRing()));
    return all;
  }

  private static Quorum of(String name, Of of, RingHolder rings) {
    return new Quorum(name, of, rings.current(), rings.previous());
  }

  /// The servers of the rings, and of their previous versions.
  static List<Endpoint> servers(List<Quorum> all) {
    return all.stream().flatMap(Quorum::devices).map(Quorum::server).distinct().toList();
  }

  static Endpoint server(RingDevice device) {
    return new Endpoint(device.ip(), device.port());
  }

  /// The ring, and then its previous versions.
  Stream<Ring> versions() {
    return Stream.concat(Stream.of(ring), previous.stream());
  }

  /// Those of all versions.
  Stream<RingDevice> devices() {
    return versions().flatMap(version -> version.devices().stream());
  }

  /// Whether enough primaries of a partition count.
  boolean isMet(List<RingDevice> primaries, Predicate<RingDevice> counts) {
    int needed = of instanceof Of.Fragments coded ? coded.needed() : primaries.size() / 2 + 1;
    for (RingDevice device : primaries) {
      needed -= counts.test(device) ? 1 : 0;
    }
    return needed <= 0;
  }
}
