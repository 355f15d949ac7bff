package org.martlet.replicator.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// Finds the partitions in which no former primary votes. Only these may forget deletions, because
/// no pass compares with a former primary.
///
/// A process that has joined during a move lacks previous rings. So it also leaves a partition
/// alone while the server of another primary keeps more of them.
///
/// - Cost: a server that keeps none is asked once for each ring.
/// - Threads: one pass at a time.
final class RestingPartitions {
  /// The addresses of the servers that keep no ring from before [#ring].
  private final Set<String> rested = new HashSet<>();

  private @Nullable Ring ring;

  Set<PartitionId> among(Set<PartitionId> partitions, Pass pass, SpaceExchange exchange) {
    if (ring != pass.ring()) {
      ring = pass.ring();
      rested.clear();
    }
    Map<String, Boolean> answers = new HashMap<>();
    Predicate<RingDevice> vetoes =
        peer ->
            !peer.id().equals(pass.self())
                && !pass.isLost(peer)
                && !rested.contains(peer.replicationAddress())
                && answers.computeIfAbsent(
                    peer.replicationAddress(), any -> mayKnowMore(peer, pass, exchange));
    return partitions.stream()
        .filter(partition -> !pass.full().isMoving(partition))
        .filter(partition -> pass.ring().primaries(partition).stream().noneMatch(vetoes))
        .collect(Collectors.toSet());
  }

  private boolean mayKnowMore(RingDevice peer, Pass pass, SpaceExchange exchange) {
    try {
      int kept =
          exchange
              .peer(peer)
              .previousRings(pass.progress().space(), pass.ring().version())
              .orElse(Integer.MAX_VALUE);
      if (kept == 0) {
        rested.add(peer.replicationAddress());
      }
      return kept > pass.full().previousRings();
    } catch (ReplicaFault e) {
      pass.failed(peer, e);
      return true;
    }
  }
}
