package org.martlet.control.disk;

import java.util.List;
import java.util.stream.Stream;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;

/// The present rings of a cluster, as this machine has them.
public record Rings(List<Ring> all) {
  public static Rings of(Cluster cluster) {
    return new Rings(
        Stream.concat(
                cluster.objectServerRings().stream(),
                Stream.of(cluster.containerRing(), cluster.accountRing()))
            .map(holder -> holder.current())
            .toList());
  }

  public Stream<RingDevice> devices() {
    return all.stream().flatMap(ring -> ring.devices().stream());
  }

  /// Those in which a disk of this machine is a device.
  public Rings with(Bay bay) {
    return new Rings(
        all.stream().filter(ring -> ring.devices().stream().anyMatch(bay::is)).toList());
  }

  /// Whether one of them has partitions with a single replica.
  public boolean hasSingleReplicas() {
    return all.stream().anyMatch(ring -> ring.replicaCount() < 2);
  }
}
