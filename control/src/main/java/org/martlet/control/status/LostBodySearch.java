package org.martlet.control.status;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.clusterclient.scan.RecordReplicas;
import org.martlet.clusterclient.scan.RecordWalk;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.RecordHead;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.content.ReadabilityCheck;

/// Finds the versions that cannot be read because devices have found their fragments damaged.
///
/// - Cost: a few requests to each device, for each of the bodies with the most damage.
/// - Threads: one; blocks.
record LostBodySearch(StorageCluster storage, InstantSource clock) {
  static final int MOST_BODIES = 20;

  /// @param bodies each as often as it has damaged fragments
  List<RecordHead> among(Multiset<BodyName> bodies) {
    Devices devices = Devices.withinReach(storage, StorageNodes.PATIENCE);
    List<RecordHead> lost = new ArrayList<>();
    try {
      for (BodyName body :
          Iterables.limit(Multisets.copyHighestCountFirst(bodies).elementSet(), MOST_BODIES)) {
        for (int policy : storage.policies()) {
          lost.addAll(unreadable(new PolicyRecords(devices, policy), body));
        }
      }
    } catch (ReplicaFault silent) {
      // The devices that are away have a warning of their own.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return lost;
  }

  /// A fragment tells only the hash of its object's name, so this looks at the versions that have it.
  private Set<RecordHead> unreadable(PolicyRecords records, BodyName body)
      throws InterruptedException, ReplicaFault {
    Map<RecordName, RecordReplicas> stored =
        Maps.uniqueIndex(
            new RecordWalk(records, RecordName.of(body.hash()), body.hash()).next(),
            RecordReplicas::name);
    List<RecordHead> owners =
        records.heads(stored.values()).stream()
            .filter(
                head ->
                    head.coded()
                        .map(coded -> CodedBody.parse(coded).id())
                        .equals(Optional.of(body.id())))
            .toList();
    var check =
        new ReadabilityCheck(
            records.devices(),
            new ClusterCaller("txstatus", clock.instant()),
            ReadabilityCheck.ByteVerifier.NONE,
            0);
    return Maps.filterValues(check.of(records, owners, stored), Kind::isDamage).keySet();
  }
}
