package org.martlet.jobs.fsck;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.scan.Devices;
import org.martlet.clusterclient.scan.PolicyRecords;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.fsck.FsckOrder;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RecordHead;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the phases of a check share during one turn.
record Turn(
    StorageService service,
    FsckOrder order,
    Devices devices,
    Budget budget,
    Tally tally,
    Marks marks) {
  private static final Logger LOG = LoggerFactory.getLogger(Turn.class);
  static final String TRANSACTION = "txservice-fsck";

  /// How many objects are read at once, where each needs requests of its own.
  static final int AT_ONCE = 8;

  interface Marks {
    /// Notes that a page is checked.
    ///
    /// @throws ReplicaFault of kind STOPPED if the turn is over
    void passed(Position position, int items) throws ReplicaFault;
  }

  interface Check<T> {
    Optional<Kind> of(T item) throws InterruptedException, ReplicaFault, Refusal;
  }

  StorageCluster cluster() {
    return service.storage();
  }

  Caller caller() {
    return new ClusterCaller(TRANSACTION, service.cluster().timing().instant());
  }

  PolicyRecords records(int policy) {
    return new PolicyRecords(devices, policy);
  }

  List<Integer> policiesFrom(Position position) {
    return cluster().policies().stream()
        .filter(policy -> policy >= position.policy())
        .sorted()
        .toList();
  }

  /// Checks items one by one. One that fails holds up no other.
  static <T> Map<T, Kind> each(Collection<T> items, Check<T> check) throws InterruptedException {
    Map<T, Kind> found = new ConcurrentHashMap<>();
    FewAtOnce.each(
        items,
        AT_ONCE,
        item -> {
          try {
            check.of(item).ifPresent(kind -> found.put(item, kind));
          } catch (ReplicaFault | Refusal | Failure e) {
            LOG.info(
                "fsck cannot check {}: {}",
                item instanceof RecordHead head ? head.path() : item,
                e.getMessage());
            found.put(item, Kind.UNCHECKED);
          }
        });
    return found;
  }
}
