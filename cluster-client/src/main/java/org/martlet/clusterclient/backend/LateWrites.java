package org.martlet.clusterclient.backend;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;

/// Sees to changes of objects that a new ring has overtaken. An upload can take longer than a move
/// of all other data, and then a majority of its primaries need not be heard by later reads.
///
/// - Source: `docs/adr/0027-the-clusters-record.md`.
/// - Threads: any; blocks only for such a change.
final class LateWrites {
  private final StorageCluster cluster;

  LateWrites(StorageCluster cluster) {
    this.cluster = cluster;
  }

  /// The last step of a change that has begun with this placement.
  Confirmation after(Placement began) {
    return (request, answers) ->
        request.path().object() == null
                || (isWhereReadsLook(began, request)
                    && new PrimaryRounds(cluster, began).secure(request, answers))
            ? cluster.rows().confirm(request, answers)
            : Confirmation.Result.UNCONFIRMED;
  }

  private boolean isWhereReadsLook(Placement began, BackendRequest request)
      throws InterruptedException {
    int policy = cluster.policy(request);
    if (cluster.isInForce(began.ring(), policy)) {
      return true;
    }
    Placement now = cluster.place(request.path(), policy);
    return everyMajorityHasIt(began, now)
        || copy(began, new ObjectQuery(now, policy, request, cluster.listingHedging()))
        // Reads still ask its primaries, and these hand it over.
        || now.previous().stream().anyMatch(began.ring()::placesAs)
        || cluster.goesOnWithoutMajority(request);
  }

  /// Of the primaries with which it began, any minority may have missed it.
  private static boolean everyMajorityHasIt(Placement began, Placement now) {
    Set<DeviceId> former = ids(began.primaries());
    long staying = now.primaries().stream().filter(one -> former.contains(one.id())).count();
    long having = staying - (began.replicas() - 1) / 2;
    return now.replicas() - having <= now.replicas() / 2;
  }

  /// @return whether a majority of the present primaries has all that the former ones have
  private boolean copy(Placement began, ObjectQuery query) throws InterruptedException {
    Placement now = query.placement();
    Set<DeviceId> present = ids(now.primaries());
    List<BackendNode> nodes = new ArrayList<>();
    now.primaries().forEach(device -> nodes.add(new BackendNode(device, now.partition(), false)));
    began.primaries().stream()
        .filter(device -> !present.contains(device.id()))
        .forEach(device -> nodes.add(new BackendNode(device, began.partition(), true)));
    nodes.removeIf(node -> !cluster.client().isPunctual(node));
    return isMajority(nodes, began)
        && isMajority(nodes, now)
        && cluster.agreedReads().copy(query, nodes);
  }

  private static boolean isMajority(List<BackendNode> nodes, Placement of) {
    Set<DeviceId> primaries = ids(of.primaries());
    return nodes.stream().filter(node -> primaries.contains(node.device().id())).count()
        > of.replicas() / 2;
  }

  private static Set<DeviceId> ids(List<RingDevice> devices) {
    return devices.stream().map(RingDevice::id).collect(Collectors.toSet());
  }
}
