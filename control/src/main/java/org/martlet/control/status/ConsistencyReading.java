package org.martlet.control.status;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.control.status.ClusterStatus.Level;
import org.martlet.control.status.ClusterStatus.Warning;

/// Whether a read sees every acknowledged write now.
///
/// @param continued when a proxy last went on without a majority; empty if none has
record ConsistencyReading(StoragePolicies policies, Optional<Instant> continued) {

  ClusterStatus.Reads status(
      ClusterStatus.Copies copies, List<ClusterStatus.Pass> passes, ClusterStatus.Outbox outbox) {
    @Nullable Instant unrepaired =
        continued.filter(last -> outbox.due() > 0 || !isRepaired(last, passes)).orElse(null);
    boolean goesOn =
        copies.policies().stream()
            .filter(ConsistencyReading::lacksAMajority)
            .flatMap(policy -> policies.find(policy.policy()).stream())
            .anyMatch(policy -> policy.consistency() == Consistency.AVAILABLE);
    return new ClusterStatus.Reads(
        unrepaired == null && !goesOn,
        List.of(),
        unrepaired == null ? null : unrepaired.toString(),
        policies.all().stream().map(ConsistencyReading::of).toList());
  }

  private static ClusterStatus.PolicyConsistency of(StoragePolicy policy) {
    return new ClusterStatus.PolicyConsistency(
        policy.index(), policy.name(), policy.consistency().name().toLowerCase(Locale.ROOT));
  }

  /// Whether all devices have reached each other since, and none keeps anything for others.
  private static boolean isRepaired(Instant since, List<ClusterStatus.Pass> passes) {
    return passes.stream()
        .allMatch(
            pass ->
                pass.handoffPartitions() == 0
                    && pass.lastComplete() != null
                    && Instant.parse(pass.lastComplete()).isAfter(since));
  }

  static boolean lacksAMajority(ClusterStatus.PolicyCopies policy) {
    int replicas = policy.online().size() - 1;
    return policy.online().stream().limit(replicas / 2 + 1).anyMatch(partitions -> partitions > 0);
  }

  /// Says why reads may be stale. It is only a note, since a node that is away has its own warning.
  static Optional<Warning> note(ClusterStatus.Reads reads) {
    if (reads.current()) {
      return Optional.empty();
    }
    String cause =
        reads.withoutMajority() == null
            ? "some names have no majority of their replicas online"
            : "requests went on without a majority, the last at " + reads.withoutMajority();
    return Optional.of(
        new Warning(
            Problem.NO_MAJORITY,
            Level.NOTE,
            "consistency",
            "reads may be stale: " + cause,
            "bring the nodes back, and wait for repair; with consistency = \"strong\" in"
                + " cluster.toml, such requests get 503 instead",
            null,
            null));
  }
}
