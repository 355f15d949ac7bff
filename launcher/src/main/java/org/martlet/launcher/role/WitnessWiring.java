package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.martlet.common.device.Database;
import org.martlet.common.device.LastPass;
import org.martlet.common.disk.Disk;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.roots.RootsPage;
import org.martlet.containerserver.listing.OutdatedMark;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.device.LocalDevices;
import org.martlet.control.layout.Layout;
import org.martlet.control.witness.ClockWatch;
import org.martlet.control.witness.Slots;
import org.martlet.control.witness.StampedService;
import org.martlet.control.witness.Witnesses;

/// Gives each storage service its [Witnesses].
final class WitnessWiring {
  private WitnessWiring() {}

  static Witnesses ofObjects(Cluster cluster, SharedRuntime runtime, LocalDevices here) {
    return of(
        new StampedService("object", WitnessWiring::withdrawObjects),
        new Slots(() -> objectRings(cluster), here::isKnownHere),
        cluster,
        runtime);
  }

  /// An index on a fast drive has not gone back together with an old image of its disk.
  private static void withdrawObjects(Disk disk, Path device) throws IOException {
    LastPass.forgetWhole(disk, device, "object");
    Optional<Path> base = Database.INDEX.place(disk, device);
    if (base.isPresent()) {
      Database.INDEX.removeFrom(disk, base.get());
    }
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
        new StampedService(
            "container",
            (disk, root) -> new OutdatedMark(disk, root).set(),
            Database.LISTINGS::base),
        new Slots(
            () -> new LinkedHashMap<>(Map.of(Layout.CONTAINER, cluster.containerRing().current())),
            here::isKnownHere),
        cluster,
        runtime);
  }

  /// The page of a service's root digests, which leaves out the disks that the witnesses keep from
  /// serving.
  static RootsPage roots(
      RootsPage.Devices devices, Witnesses witnesses, Cluster cluster, SharedRuntime runtime) {
    return new RootsPage(
        devices, witnesses::admits, cluster.signature(runtime.clock()), RootsPage.PATIENCE);
  }

  private static Witnesses of(
      StampedService service, Slots slots, Cluster cluster, SharedRuntime runtime) {
    return new Witnesses(
        service,
        slots,
        NodeClient.over(runtime.client(), cluster, Witnesses.OUT_OF_REACH),
        cluster.signature(runtime.clock()),
        cluster.ringSeal(),
        cluster.clock());
  }

  /// A process without disks only asks the object servers for their time.
  @SuppressWarnings("FutureReturnValueIgnored") // it ends with the timer
  static void watchClockOfProxy(Cluster cluster, SharedRuntime runtime) {
    ClockWatch watch =
        new ClockWatch(
            cluster.clock(),
            new Slots(() -> objectRings(cluster), any -> false)::others,
            NodeClient.over(runtime.client(), cluster, Witnesses.OUT_OF_REACH),
            cluster.signature(runtime.clock()));
    runtime.timer().scheduleWithFixedDelay(watch::look, 1, 1, TimeUnit.SECONDS);
  }
}
