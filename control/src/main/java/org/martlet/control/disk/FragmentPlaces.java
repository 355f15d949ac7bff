package org.martlet.control.disk;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.martlet.common.http.Endpoint;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.ring.RingLook;

/// Finds out whether fragments are in their places. A new disk serves long before it has all of its
/// own, so being online says nothing about that.
///
/// - Threads: any; blocks.
public record FragmentPlaces(Cluster cluster, NodeClient client) {
  /// Whether the servers of a disk have all their fragments of the rings in which it is.
  boolean areFilledOn(Bay bay) {
    return areFilled(bay, bay::is);
  }

  /// Whether all servers of these rings have, so that bodies can do without the disk.
  public boolean areFilledAround(Bay bay) {
    return areFilled(bay, device -> true);
  }

  private boolean areFilled(Bay bay, Predicate<RingDevice> asked) {
    Map<String, Ring> rings = new TreeMap<>();
    for (StoragePolicy policy : cluster.policies().all()) {
      Ring ring = cluster.bodyRing(policy).current();
      if (policy.erasure().isPresent() && ring.devices().stream().anyMatch(bay::is)) {
        rings.put(policy.bodyRingName(), ring);
      }
    }
    List<Endpoint> servers =
        rings.values().stream()
            .flatMap(ring -> ring.devices().stream())
            .filter(asked)
            .map(device -> new Endpoint(device.ip(), device.port()))
            .distinct()
            .toList();
    return rings.isEmpty() || RingLook.at(client, servers, List.of(), rings).done();
  }
}
