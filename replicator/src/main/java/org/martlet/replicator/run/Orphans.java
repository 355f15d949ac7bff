package org.martlet.replicator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.ring.RingDevice;

/// Rids the local device of the records whose bodies a primary has found gone.
///
/// - Source: `docs/internals/erasure-removal.md`, "Disks that return".
/// - Threads: any that may block.
record Orphans(ObjectReplica local, Function<RingDevice, ObjectReplica> peers) {

  void forgetAmong(Pass pass, Map<RecordName, Pusher.Pushed> results) throws LocalFault {
    for (Map.Entry<RecordName, Pusher.Pushed> each : results.entrySet()) {
      if (each.getValue().result().outcome() == MergeResult.Outcome.BODY_GONE) {
        forget(pass, new ForgetItem(each.getKey(), each.getValue().sequence()));
      }
    }
  }

  /// The orphan may have replaced an acknowledged record here. A primary gets that back at once.
  private void forget(Pass pass, ForgetItem orphan) throws LocalFault {
    List<RingDevice> holders = holders(pass, orphan.name());
    ObjectReplica.Reason reason =
        holders.isEmpty() ? ObjectReplica.Reason.BODY_GONE : ObjectReplica.Reason.OUTVOTED;
    if (!LocalFault.in(() -> local.forget(reason, List.of(orphan)))
        .contains(ForgetItem.Outcome.FORGOTTEN)) {
      return;
    }
    for (RingDevice holder : holders) {
      try {
        local.copyFrom(peers.apply(holder), orphan.name());
      } catch (ReplicaFault e) {
        pass.failed(holder, e);
      }
    }
  }

  /// The other primaries that have a record of this name; none unless the local device is one.
  private List<RingDevice> holders(Pass pass, RecordName name) {
    List<RingDevice> others =
        new ArrayList<>(pass.ring().primaries(pass.ring().partition(name.hash())));
    return others.removeIf(primary -> primary.id().equals(pass.self()))
        ? others.stream().filter(other -> pass.mayAsk(other) && has(pass, other, name)).toList()
        : List.of();
  }

  private boolean has(Pass pass, RingDevice primary, RecordName name) {
    try {
      return !peers.apply(primary).records(RecordRange.of(name), 1).page().entries().isEmpty();
    } catch (ReplicaFault e) {
      pass.failed(primary, e);
      return false;
    }
  }
}
