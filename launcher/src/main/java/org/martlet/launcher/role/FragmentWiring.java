package org.martlet.launcher.role;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.common.erasure.Codecs;
import org.martlet.common.fragment.HttpBodyReferences;
import org.martlet.common.fragment.HttpDeviceFragments;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.Cluster;
import org.martlet.replicator.fragment.BodyRing;
import org.martlet.replicator.fragment.FragmentRepair;
import org.martlet.replicator.fragment.RepairEnvironment;
import org.martlet.replicator.fragment.RepairedDevice;
import org.martlet.replicator.run.FragmentWork;
import org.martlet.replicator.run.http.HttpObjectReplica;

/// Builds the repair of fragments for the devices of an object server.
record FragmentWiring(Cluster cluster, Codecs codecs, Function<RingDevice, DeviceCalls> peers) {
  /// A replicated policy holds only bodies of other policies, so a single one holds none.
  List<BodyRing> rings() {
    var all = cluster.policies().all();
    return all.stream()
        .filter(policy -> all.size() > 1 || policy.erasure().isPresent())
        .map(policy -> new BodyRing(policy.index(), policy.erasure(), cluster.bodyRing(policy)))
        .toList();
  }

  /// Empty if the cluster can have no fragments.
  Optional<FragmentWork.Factory> repair(
      String name, Predicate<RingDevice> isThis, DeviceCalls local) {
    List<BodyRing> rings = rings();
    if (rings.isEmpty()) {
      return Optional.empty();
    }
    RepairedDevice.InTouch inTouch =
        () -> {
          // Only a comparison of its records may vouch for a device of an object ring.
          if (cluster.policies().all().stream().noneMatch(policy -> hasRecords(policy, isThis))) {
            new HttpObjectReplica(local, rings.getFirst().policy()).inTouch(false);
          }
        };
    var device = new RepairedDevice(name, isThis, new HttpDeviceFragments(local), inTouch);
    var environment =
        new RepairEnvironment(
            peers.andThen(HttpDeviceFragments::new),
            peers.andThen(HttpBodyReferences::new),
            policy -> cluster.policies().find(policy).map(cluster::objectRing),
            codecs,
            local.budget()::takeBytes,
            Thread::startVirtualThread);
    return Optional.of(node -> new FragmentRepair(device, rings, environment, node));
  }

  private boolean hasRecords(StoragePolicy policy, Predicate<RingDevice> isThis) {
    return cluster.objectRing(policy).current().devices().stream().anyMatch(isThis);
  }
}
