package org.martlet.control.status;

import java.time.Instant;
import java.util.ArrayList;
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
/// @param older the processes that run a release without majorities
/// @param continued when a proxy last went on without a majority; empty if none has
record ConsistencyReading(
    StoragePolicies policies, List<String> older, Optional<Instant> continued) {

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
        older.isEmpty() && unrepaired == null && !goesOn,
        older,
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

  /// Why reads may be stale. These are notes: a node that is away has a warning of its own.
  static List<Warning> notes(ClusterStatus.Reads reads) {
    List<Warning> notes = new ArrayList<>();
    if (!reads.olderServers().isEmpty()) {
      notes.add(
          note(
              Problem.OLDER_RELEASE,
              "an older release runs on " + Findings.some(reads.olderServers()),
              "finish the upgrade: strong consistency begins when the last server is new"));
    }
    if (reads.withoutMajority() != null || (notes.isEmpty() && !reads.current())) {
      notes.add(
          note(
              Problem.NO_MAJORITY,
              reads.withoutMajority() == null
                  ? "some names have no majority of their replicas online"
                  : "requests went on without a majority, the last at " + reads.withoutMajority(),
              "bring the nodes back, and wait for repair; with consistency = \"strong\" in"
                  + " cluster.toml, such requests get 503 instead"));
    }
    return notes;
  }

  private static Warning note(Problem kind, String cause, String advice) {
    return new Warning(
        kind, Level.NOTE, "consistency", "reads may be stale: " + cause, advice, null, null);
  }
}
