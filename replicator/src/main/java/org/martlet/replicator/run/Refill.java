package org.martlet.replicator.run;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordRange;
import org.martlet.common.ring.FailureDomain;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.plan.LeafComparison;
import org.martlet.replicator.plan.RecordDifference;
import org.martlet.replicator.plan.RecordPage;

/// Sends a peer many small partitions of which it has nothing, together and in the order of the
/// local disk. One by one, each would cost a descent, a sync, and a seek for each record.
///
/// It proves nothing: the comparison that follows finds what is left.
///
/// - Bound: a window of names.
/// - Threads: one.
final class Refill {
  /// About 6 MB of names.
  static final int WINDOW = 32_768;

  private final Pass pass;
  private final RingDevice peer;
  private final ObjectExchange exchange;
  private final List<RecordDifference.Push> window = new ArrayList<>();

  Refill(Pass pass, RingDevice peer, ObjectExchange exchange) {
    this.pass = pass;
    this.peer = peer;
    this.exchange = exchange;
  }

  /// The partitions with the fewest primaries that answer come first. Among equals, a device
  /// begins with those whose first source it is, and takes the others backwards. In the same order,
  /// all sources would send a peer the same records at the same time.
  static List<PartitionId> mostEndangeredFirst(
      Pass pass, RingDevice peer, List<PartitionId> partitions) {
    Map<PartitionId, Integer> answering = new HashMap<>();
    partitions.forEach(partition -> answering.put(partition, answering(pass, partition)));
    List<PartitionId> own = new ArrayList<>();
    List<PartitionId> others = new ArrayList<>();
    partitions.forEach(one -> (isFirstSource(pass, peer, one) ? own : others).add(one));
    return Stream.concat(own.stream(), others.reversed().stream())
        .sorted(Comparator.comparing(answering::get))
        .toList();
  }

  private static int answering(Pass pass, PartitionId partition) {
    return (int) pass.ring().primaries(partition).stream().filter(pass::mayAsk).count();
  }

  /// @param empty on the peer; see [#mostEndangeredFirst]
  /// @return whether it has sent anything
  boolean run(List<PartitionId> empty) throws ReplicaFault, LocalFault {
    List<PartitionId> own = empty.stream().filter(one -> isFirstSource(pass, peer, one)).toList();
    boolean hasSent = false;
    for (int i = 0; own.size() > 1 && i < own.size() && pass.isCurrent().getAsBoolean(); i++) {
      boolean isSmall = add(own.get(i));
      boolean isLast = !isSmall || i == own.size() - 1;
      if (isLast
          || window.size() >= WINDOW
          || answering(pass, own.get(i)) != answering(pass, own.get(i + 1))) {
        hasSent |= !window.isEmpty();
        if (!send() || isLast) {
          break;
        }
      }
    }
    return hasSent;
  }

  /// All other primaries find the peer empty. Of the nearest that answer, only the next one sends a
  /// partition.
  private static boolean isFirstSource(Pass pass, RingDevice peer, PartitionId partition) {
    List<RingDevice> primaries = new ArrayList<>(pass.ring().primaries(partition));
    Collections.rotate(primaries, -primaries.indexOf(peer));
    Optional<RingDevice> first =
        primaries.stream()
            .skip(1)
            .filter(one -> one.id().equals(pass.self()) || pass.mayAsk(one))
            .min(FailureDomain.nearestTo(peer));
    return first.filter(one -> one.id().equals(pass.self())).isPresent();
  }

  /// @return false if the partition has more than a page: it fills batches by itself
  private boolean add(PartitionId partition) throws LocalFault {
    RecordRange range = RecordRange.of(Leaf.of(partition, pass.ring().partPower()).range());
    List<RecordDifference.Push> pushes = new ArrayList<>();
    Optional<RecordRange> rest = Optional.of(range);
    while (rest.isPresent() && pushes.size() < ObjectExchange.PAGE) {
      RecordRange from = rest.get();
      RecordPage ours =
          LocalFault.in(() -> exchange.local().records(from, ObjectExchange.PAGE)).page();
      RecordPage nothing = new RecordPage(from, List.of());
      pushes.addAll(LeafComparison.of(ours, nothing, pass.lapsedBefore()).pushes());
      rest = range.after(ours.covered());
    }
    if (rest.isEmpty()) {
      window.addAll(pushes);
    }
    return rest.isEmpty();
  }

  /// @return false as soon as the peer is full, or has another ring
  private boolean send() throws ReplicaFault, LocalFault {
    window.sort(Pusher.LOG_ORDER);
    for (List<RecordDifference.Push> some : Lists.partition(window, Pusher.MAX_BATCH)) {
      Map<RecordName, Pusher.Pushed> results = exchange.push(pass, peer, some);
      if (!pass.isCurrent().getAsBoolean() || results.values().stream().anyMatch(Refill::isFinal)) {
        return false;
      }
    }
    window.clear();
    return true;
  }

  private static boolean isFinal(Pusher.Pushed pushed) {
    return pushed.isFull() || pushed.result().outcome() == MergeResult.Outcome.NOT_PRIMARY;
  }
}
