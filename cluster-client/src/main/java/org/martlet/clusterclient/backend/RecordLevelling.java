package org.martlet.clusterclient.backend;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.replication.RecordClocks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes one record the same on some devices. The device with the newest body first gets what else
/// the others have, and then gives the result to them. The devices merge: nothing is decided here.
///
/// - Errors: none. A copy that fails is left out.
/// - Threads: one step at a time, on any; nothing blocks.
final class RecordLevelling {
  private static final Logger LOG = LoggerFactory.getLogger(RecordLevelling.class);

  /// It is worth a request to spare a body that is longer.
  private static final long SHORT_BODY = 1 << 20;

  private final ReplicaRecords records;
  private final RecordName name;
  private final Map<BackendNode, RecordClocks> has = new HashMap<>();

  /// The devices that may lack something which another one has.
  private final Set<BackendNode> behind = new HashSet<>();

  private final Set<BackendNode> orphaned = new HashSet<>();
  private boolean hasFailed;

  RecordLevelling(ReplicaRecords records, RecordName name) {
    this.records = records;
    this.name = name;
  }

  /// Notes what a device has listed.
  void add(BackendNode node, RecordClocks clocks) {
    has.put(node, clocks);
  }

  /// Whether only handoffs have it, and it is so old that its tombstone may have been forgotten.
  boolean mayBeDeleted(Timestamp reclaimedBefore) {
    return has.keySet().stream().allMatch(BackendNode::handoff)
        && has.values().stream()
            .map(RecordClocks::data)
            .anyMatch(data -> !data.isForgettable() && reclaimedBefore.isAfter(data.timestamp()));
  }

  /// @param nodes at least one of them has the record; handoffs only give
  CompletableFuture<Levelled> run(List<BackendNode> nodes) {
    List<BackendNode> holders = nodes.stream().filter(has::containsKey).toList();
    BackendNode hub =
        nodes.stream()
            .filter(node -> !node.handoff())
            .max(
                Comparator.comparing(
                    has::get,
                    Comparator.nullsFirst(
                        Comparator.comparing(RecordClocks::data)
                            .thenComparing(RecordClocks::newest))))
            .orElseThrow();
    CompletableFuture<?> steps = CompletableFuture.completedFuture(true);
    for (BackendNode from : holders) {
      steps = steps.thenCompose(before -> copy(from, hub));
    }
    for (BackendNode to : nodes) {
      if (!to.handoff()) {
        steps = steps.thenCompose(before -> copy(hub, to));
      }
    }
    return steps.thenApply(
        last -> {
          Set<String> level =
              nodes.stream()
                  .filter(node -> !behind.contains(node) && !behind.contains(hub))
                  .map(BackendNode::key)
                  .collect(Collectors.toSet());
          return new Levelled(
              Levelled.keys(nodes), hasFailed ? Set.of() : level, Set.copyOf(orphaned));
        });
  }

  private CompletableFuture<?> copy(BackendNode from, BackendNode to) {
    @Nullable RecordClocks given = has.get(from);
    @Nullable RecordClocks there = has.get(to);
    if (given == null || (there != null && there.covers(given))) {
      return CompletableFuture.completedFuture(true);
    }
    boolean sparesBody =
        given.data().size() > SHORT_BODY
            && there != null
            && there.data().compareTo(given.data()) >= 0;
    CompletableFuture<MergeResult> copied =
        sparesBody
            ? records.copyState(name, from, to).thenCompose(result -> withBody(result, from, to))
            : records.copy(name, from, to);
    return copied.handle((result, problem) -> ended(from, to, result, problem));
  }

  private CompletableFuture<MergeResult> withBody(
      MergeResult result, BackendNode from, BackendNode to) {
    return result.outcome() == MergeResult.Outcome.BODY_NEEDED
        ? records.copy(name, from, to)
        : CompletableFuture.completedFuture(result);
  }

  private boolean ended(
      BackendNode from, BackendNode to, @Nullable MergeResult result, @Nullable Throwable problem) {
    if (result != null && result.outcome() == MergeResult.Outcome.MERGED && result.now() != null) {
      has.put(to, Objects.requireNonNull(result.now()));
      return true;
    }
    LOG.debug("{} was not copied to {}: {}", name, to.key(), result, problem);
    behind.add(to);
    if (result != null && result.outcome() == MergeResult.Outcome.BODY_GONE && !from.handoff()) {
      orphaned.add(from);
    }
    hasFailed |= result == null || result.outcome() != MergeResult.Outcome.FULL;
    return false;
  }
}
