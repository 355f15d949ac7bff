package org.martlet.replicator.sweep;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.martlet.common.ring.Ring;

/// The newest complete [HandoverProof] of each policy. It stays in use while the next one is
/// collected, which a dead device may hold up.
final class Handovers {
  private final HandoverReports reports;
  private final Duration retry;
  private final LongSupplier nanos;
  private final Map<Integer, HandoverProof> complete = new HashMap<>();
  private final Map<Integer, HandoverProof> begun = new HashMap<>();

  Handovers(HandoverReports reports, Duration retry, LongSupplier nanos) {
    this.reports = reports;
    this.retry = retry;
    this.nanos = nanos;
  }

  Optional<HandoverProof> proof(int policy, Ring ring) {
    return Optional.ofNullable(complete.get(policy)).filter(proof -> proof.isOf(ring));
  }

  /// Works on a newer proof, and returns whether there is one now.
  boolean renew(int policy, Ring ring) {
    HandoverProof next = begun.remove(policy);
    if (next == null || !next.isOf(ring)) {
      next = new HandoverProof(ring, policy, reports, retry, nanos);
    }
    boolean isComplete = next.isComplete();
    (isComplete ? complete : begun).put(policy, next);
    return isComplete;
  }
}
