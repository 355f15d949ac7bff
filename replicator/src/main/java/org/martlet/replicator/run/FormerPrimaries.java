package org.martlet.replicator.run;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.device.Horizon;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Tells whether an old record that no present primary knows has been moved by a ring, rather than
/// deleted and forgotten.
///
/// An import or a mirror may have written it a moment ago, so that a primary which stays has not
/// got it yet. Then a majority of the former primaries has it. A deletion reaches a majority, too,
/// so it leaves none.
///
/// - Cost: requests only where a ring has replaced most primaries of a partition, but not all.
/// - Threads: any; blocks.
final class FormerPrimaries {
  private final Holding holding;
  private final Set<RingDevice> silent = ConcurrentHashMap.newKeySet();

  FormerPrimaries(Holding holding) {
    this.holding = holding;
  }

  boolean vouchFor(RecordEntry record) {
    return holding.previous().get().stream()
        .map(before -> before.primaries(before.partition(record.hash())))
        .anyMatch(former -> former.stream().anyMatch(holding.isThis()) && vouch(former, record));
  }

  private boolean vouch(List<RingDevice> former, RecordEntry record) {
    Ring now = holding.ring().get();
    List<String> present =
        now.primaries(now.partition(record.hash())).stream().map(PeerHealth::label).toList();
    List<RingDevice> left =
        former.stream().filter(device -> !present.contains(PeerHealth.label(device))).toList();
    int majority = former.size() / 2 + 1;
    return left.size() == former.size()
        || (left.size() >= majority
            && mayBeNew(record)
            && left.stream().filter(holding.isThis().or(device -> has(device, record))).count()
                >= majority);
  }

  /// Until the horizon is read, only a clock shows that the cluster takes copies at all.
  private boolean mayBeNew(RecordEntry record) {
    Horizon horizon = holding.horizon().get();
    return horizon.heldSince().isPresent()
        || (horizon.mayBeHeld() && ForeignClock.is(record.clocks().data().timestamp()));
  }

  private boolean has(RingDevice device, RecordEntry record) {
    try {
      return !silent.contains(device)
          && holding.exchange() instanceof ObjectExchange objects
          && objects
              .peer(device)
              .records(RecordRange.of(record.name()), 1)
              .page()
              .entries()
              .stream()
              .anyMatch(theirs -> theirs.clocks().data().equals(record.clocks().data()));
    } catch (ReplicaFault itsOwnPassAsksUs) {
      silent.add(device);
      return false;
    }
  }
}
