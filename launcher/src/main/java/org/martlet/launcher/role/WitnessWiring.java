package org.martlet.launcher.role;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.martlet.common.device.LastPass;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.containerserver.listing.OutdatedMark;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.device.LocalDevices;
import org.martlet.control.layout.Layout;
import org.martlet.control.witness.Slots;
import org.martlet.control.witness.StampedService;
import org.martlet.control.witness.Witnesses;

/// Gives each storage service its [Witnesses].
final class WitnessWiring {
  private WitnessWiring() {}

  static Witnesses ofObjects(Cluster cluster, SharedRuntime runtime, LocalDevices here) {
    return of(
        new StampedService("object", (disk, root) -> LastPass.forgetWhole(disk, root, "object")),
        new Slots(() -> objectRings(cluster), here::isKnownHere),
        cluster,
        runtime);
  }

  private static SequencedMap<String, Ring> objectRings(Cluster cluster) {
    SequencedMap<String, Ring> rings = new LinkedHashMap<>();
    cluster.policies().all().stream()
        .sorted(Comparator.comparingInt(StoragePolicy::index))
        .forEach(policy -> rings.put(policy.ringName(), cluster.objectRing(policy).current()));
    return rings;
  }

  /// Accounts share the database of the containers.
  static Witnesses ofListings(Cluster cluster, SharedRuntime runtime, LocalDevices here) {
    return of(
        new StampedService("container", (disk, root) -> new OutdatedMark(disk, root).set()),
        new Slots(
            () -> new LinkedHashMap<>(Map.of(Layout.CONTAINER, cluster.containerRing().current())),
            here::isKnownHere),
        cluster,
        runtime);
  }

  private static Witnesses of(
      StampedService service, Slots slots, Cluster cluster, SharedRuntime runtime) {
    return new Witnesses(
        service,
        slots,
        NodeClient.over(runtime.client(), cluster, Witnesses.OUT_OF_REACH),
        cluster.signature(runtime.clock()),
        cluster.ringSeal());
  }
}
