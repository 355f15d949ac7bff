package org.martlet.replicator.run;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.RingDevice;

/// Lets a device leave the repair of a peer in another region to a primary there, which has the
/// same data. That one may be paused, or cut off from the peer. So this ends when the peer has
/// lacked no less for [#PATIENCE], and until it lacks nothing.
///
/// - Bound: an entry for each peer that is waited for.
/// - Threads: any.
final class NearerSources {
  static final Duration PATIENCE = Duration.ofHours(1);

  private record Lack(int leaves, Instant since) {}

  private final Map<String, Lack> least = new ConcurrentHashMap<>();

  /// The other primaries in a far peer's region that answer. None while the local device has to
  /// find out what it lacks itself.
  static List<RingDevice> of(Pass pass, RingDevice peer, PartitionId partition) {
    RingDevice local = pass.ring().device(pass.self());
    if (local == null || local.region() == peer.region() || !pass.progress().knowsAll()) {
      return List.of();
    }
    return pass.ring().primaries(partition).stream()
        .filter(one -> one.region() == peer.region() && !one.equals(peer) && pass.mayAsk(one))
        .toList();
  }

  boolean areAwaited(RingDevice peer, Instant now) {
    Lack lack = least.get(PeerHealth.label(peer));
    return lack == null || Duration.between(lack.since, now).abs().compareTo(PATIENCE) < 0;
  }

  /// Notes how many leaves a comparison has found that nearer sources could give to a peer.
  void compared(RingDevice peer, int leaves, Instant now) {
    if (leaves == 0) {
      least.remove(PeerHealth.label(peer));
    } else if (areAwaited(peer, now)) {
      least.merge(
          PeerHealth.label(peer),
          new Lack(leaves, now),
          (before, after) -> after.leaves < before.leaves ? after : before);
    }
  }
}
