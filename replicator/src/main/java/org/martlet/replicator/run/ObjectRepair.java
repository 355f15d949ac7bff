package org.martlet.replicator.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.DataClock;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.replication.Repairs;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs single records of a local device.
///
/// @param onLoss runs for each damaged record of which no primary has a good copy
record ObjectRepair(String device, ObjectExchange exchange, Pass pass, Runnable onLoss) {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectRepair.class);

  /// @param names of one partition
  /// @return the finished records
  List<RecordName> run(List<RecordName> names, Repairs.Reason reason) throws LocalFault {
    Ring ring = pass.ring();
    boolean belongsHere = ring.isPrimary(ring.partition(names.getFirst().hash()), pass.self());
    if (!belongsHere) {
      return switch (reason) {
        case DAMAGED -> names;
        case HANDOFF, MISSED -> exchange.giveAway(pass, names);
      };
    }
    List<RecordName> done = new ArrayList<>();
    for (RecordName name : names) {
      boolean repaired =
          switch (reason) {
            case DAMAGED -> pullBack(name);
            case HANDOFF, MISSED -> exchange.bringToOthers(pass, name);
          };
      if (repaired) {
        done.add(name);
      }
    }
    return done;
  }

  /// Fetches a copy from the nearest primary that has the newest, or from the next if that fails.
  private boolean pullBack(RecordName name) {
    Ring ring = pass.ring();
    Map<RingDevice, DataClock> copies = new HashMap<>();
    boolean allAnswered = true;
    for (RingDevice primary : ring.primaries(ring.partition(name.hash()))) {
      if (!primary.id().equals(pass.self())) {
        allAnswered &= find(primary, name, copies);
      }
    }
    List<RingDevice> newestFirst =
        copies.entrySet().stream()
            .sorted(
                Map.Entry.<RingDevice, DataClock>comparingByValue(Comparator.reverseOrder())
                    .thenComparing(Map.Entry::getKey, pass.nearestFirst())
                    .thenComparing(entry -> entry.getKey().id()))
            .map(Map.Entry::getKey)
            .toList();
    for (RingDevice from : newestFirst) {
      if (pull(from, name)) {
        return true;
      }
    }
    if (allAnswered && copies.isEmpty()) {
      onLoss.run();
      LOG.error("{}: the replica of {} is damaged, and no primary has another", device, name);
      return true;
    }
    return false;
  }

  /// @return whether the device answered
  private boolean find(RingDevice primary, RecordName name, Map<RingDevice, DataClock> copies) {
    if (!pass.mayAsk(primary)) {
      return false;
    }
    try {
      RecordRange one = RecordRange.of(name);
      for (RecordEntry entry : exchange.peer(primary).records(one, 1).page().entries()) {
        if (!entry.clocks().data().isLoss()) {
          copies.put(primary, entry.clocks().data());
        }
      }
      return true;
    } catch (ReplicaFault e) {
      pass.failed(primary, e);
      return false;
    }
  }

  private boolean pull(RingDevice from, RecordName name) {
    try {
      Optional<ObjectReplica.Copied> copied = exchange.local().copyFrom(exchange.peer(from), name);
      copied.ifPresent(made -> pass.progress().moved(1, made.head().frameBytes()));
      return copied
          .filter(made -> made.result().outcome() == MergeResult.Outcome.MERGED)
          .isPresent();
    } catch (ReplicaFault e) {
      pass.failed(from, e);
      return false;
    }
  }
}
