package org.martlet.clusterclient.backend;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.replication.RecordRange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the records that decide a read between the devices that differ, as replication would. It
/// needs no replicator.
///
/// - Bounds: one at a time for each name and version that is asked for, and [#MAX_RUNNING] in all.
///   Each copies one record at a time.
/// - Threads: any; nothing blocks.
final class WriteBack {
  private static final Logger LOG = LoggerFactory.getLogger(WriteBack.class);
  private static final int MAX_RUNNING = 256;

  /// The versions of a state, the name's own record, its choice, its claim and its fence.
  private static final int MAX_RECORDS = ShownState.MAX_VERSIONS + 4;

  private record Name(int policy, ObjectHash hash, Optional<VersionId> version) {}

  private record Listed(BackendNode node, List<RecordEntry> entries) {}

  private final BackendClient client;
  private final Supplier<Timestamp> reclaimedBefore;
  private final Map<Name, CompletableFuture<Levelled>> running = new HashMap<>();
  private final LongAdder done = new LongAdder();
  private final LongAdder failed = new LongAdder();

  /// @param reclaimedBefore older records that only handoffs have are not copied: see ADR 6
  WriteBack(BackendClient client, Supplier<Timestamp> reclaimedBefore) {
    this.client = client;
    this.reclaimedBefore = reclaimedBefore;
  }

  /// Starts a write-back, unless one for this name and version is running.
  ///
  /// @param nodes at least one of them is no handoff
  /// @param states that they have shown
  /// @return never an exception; empty if too many are running
  Optional<CompletableFuture<Levelled>> start(
      ObjectQuery query, List<BackendNode> nodes, Collection<ShownState> states) {
    Name name = new Name(query.policy(), query.placement().hash(), query.version());
    List<RecordRange> ranges = query.decidingRecords(states);
    CompletableFuture<Levelled> end = new CompletableFuture<>();
    synchronized (this) {
      if (running.containsKey(name) || running.size() >= MAX_RUNNING) {
        return Optional.ofNullable(running.get(name));
      }
      running.put(name, end);
    }
    ReplicaRecords records =
        new ReplicaRecords(client, query.policy(), query.request().transactionId());
    Listening.to(
        CompletableFuture.completedFuture(records)
            .thenCompose(ready -> level(ready, nodes, ranges)),
        (levelled, problem) -> {
          Levelled result = levelled == null ? Levelled.failed(nodes) : levelled;
          ended(name, result.isWhole(), problem);
          end.complete(result);
        });
    return Optional.of(end);
  }

  /// A write-back that shares nothing with a running one, which may have listed too early. The
  /// number of writes in flight bounds these.
  ///
  /// @return never an exception
  CompletableFuture<Levelled> alone(ObjectQuery query, List<BackendNode> nodes) {
    return CompletableFuture.completedFuture(
            new ReplicaRecords(client, query.policy(), query.request().transactionId()))
        .thenCompose(records -> level(records, nodes, query.decidingRecords(List.of())))
        .exceptionally(problem -> Levelled.failed(nodes));
  }

  private synchronized void ended(Name name, boolean isWhole, @Nullable Throwable problem) {
    if (problem != null) {
      LOG.debug("the records of {} could not be listed", name.hash(), problem);
    }
    (isWhole ? done : failed).increment();
    running.keySet().remove(name);
  }

  private CompletableFuture<Levelled> level(
      ReplicaRecords records, List<BackendNode> nodes, List<RecordRange> ranges) {
    List<CompletableFuture<Listed>> lists = new ArrayList<>();
    for (BackendNode node : nodes) {
      for (RecordRange range : ranges) {
        lists.add(records.list(node, range, MAX_RECORDS).thenApply(all -> new Listed(node, all)));
      }
    }
    return CompletableFuture.allOf(lists.toArray(CompletableFuture<?>[]::new))
        .thenCompose(
            all ->
                levelListed(records, nodes, lists.stream().map(CompletableFuture::join).toList()));
  }

  private CompletableFuture<Levelled> levelListed(
      ReplicaRecords records, List<BackendNode> nodes, List<Listed> lists) {
    TreeMap<RecordName, RecordLevelling> found = new TreeMap<>();
    for (Listed list : lists) {
      for (RecordEntry entry : list.entries()) {
        if (entry.name().facet() != Facet.CLAIM) {
          found
              .computeIfAbsent(entry.name(), name -> new RecordLevelling(records, name))
              .add(list.node(), entry.clocks());
        }
      }
    }
    found.values().removeIf(record -> record.mayBeDeleted(reclaimedBefore.get()));
    CompletableFuture<Levelled> steps = CompletableFuture.completedFuture(Levelled.whole(nodes));
    for (RecordLevelling record : found.values()) {
      steps = steps.thenCompose(before -> record.run(nodes).thenApply(before::and));
    }
    return steps;
  }

  /// How many write-backs have ended in this way.
  long count(boolean isWhole) {
    return (isWhole ? done : failed).sum();
  }
}
