package org.martlet.clusterclient.backend;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.martlet.clusterclient.backend.MajorityRead.Agreed;
import org.martlet.common.protocol.ShownState;

/// Reads objects in the state that a majority of their primaries shows.
///
/// With `consistency = "available"`, writes without a majority go to handoffs. So these are asked,
/// too, if the majority has never heard of the name, or if the reader wants the newest state. What
/// they have is first copied to the primaries, so that no later read returns something older.
///
/// - Source: `docs/adr/0025-majorities.md`.
/// - Threads: any; blocks until the head of a response has arrived.
public final class AgreedReads {
  private final StorageCluster cluster;
  private final BackendClient client;
  private final ReadOrder order;
  private final MissedCopies missed;
  private final WriteBack writeBack;
  private final LongAdder differing = new LongAdder();

  AgreedReads(StorageCluster cluster, BackendClient client, ReadOrder order, MissedCopies missed) {
    this.cluster = cluster;
    this.client = client;
    this.order = order;
    this.missed = missed;
    this.writeBack = new WriteBack(client, cluster::reclaimedBefore);
  }

  /// The response that the client gets: 503 if the storage policy needs a majority, and there is
  /// none.
  ///
  /// @param newest whether to look for writes that were acknowledged without a majority
  /// @return empty if the storage policy lets any device answer instead
  public Optional<BackendAnswer> read(ObjectQuery query, boolean newest)
      throws InterruptedException {
    Optional<Agreed> first = agreed(query);
    return first.isEmpty() ? withoutMajority(query) : withHandoffs(query, first.get(), newest);
  }

  /// The newest state, for a reader who builds on it: 507 if full devices keep it from a majority,
  /// since the next read may then return an older one.
  public Optional<BackendAnswer> readLasting(ObjectQuery query) throws InterruptedException {
    Optional<Agreed> first = agreed(query);
    if (first.isEmpty()) {
      return withoutMajority(query);
    }
    if (!first.get().isSettled()) {
      first.get().answer().discard();
      return Optional.of(BackendAnswer.withoutBody(507, null));
    }
    return withHandoffs(query, first.get(), true);
  }

  private Optional<BackendAnswer> withHandoffs(ObjectQuery query, Agreed agreed, boolean newest)
      throws InterruptedException {
    if (isStrong(query) || !(newest || agreed.state().isBlank())) {
      return Optional.of(agreed.answer());
    }
    boolean isUsed = false;
    try {
      HandoffSearch search = search(query, agreed);
      if (search.found().values().stream().anyMatch(one -> one.mayBeAheadOf(agreed.state()))) {
        return afterWriteBack(query, agreed, search);
      }
      isUsed = !(agreed.state().isBlank() && search.mayMissAWrite());
      return isUsed ? Optional.of(agreed.answer()) : Optional.empty();
    } finally {
      if (!isUsed) {
        agreed.answer().discard();
      }
    }
  }

  /// A state that a majority has, so that no later read returns an older one. Beside full devices,
  /// [#read] can return a write that has failed, and nothing may be removed for that.
  ///
  /// @return empty if there is none, whatever the policy's consistency
  public Optional<BackendAnswer> settled(ObjectQuery query) throws InterruptedException {
    Optional<Agreed> agreed = agreed(query);
    agreed.filter(one -> !one.isSettled()).ifPresent(one -> one.answer().discard());
    return agreed.filter(Agreed::isSettled).map(Agreed::answer);
  }

  /// Gives the primaries that answer what any of them has, even if a majority agrees without it.
  /// Only a read afterwards tells whether that has worked.
  ///
  /// @param read the response of a majority
  public void level(ObjectQuery query, BackendAnswer read) throws InterruptedException {
    List<BackendNode> nodes =
        query.placement().members().stream()
            .filter(node -> client.isPunctual(node) && !client.hasFailed(node))
            .toList();
    if (nodes.isEmpty()) {
      return;
    }
    Optional<CompletableFuture<Levelled>> copying =
        writeBack.start(query, nodes, List.of(ShownState.of(read.status(), read.headers())));
    if (copying.isPresent()) {
      await(copying.get());
    }
  }

  /// Gives some devices the newest records of a name that any of them has at this moment.
  ///
  /// @param nodes handoffs among them only give
  /// @return whether everything was copied
  boolean copy(ObjectQuery query, List<BackendNode> nodes) throws InterruptedException {
    return await(writeBack.alone(query, nodes));
  }

  private boolean isStrong(ObjectQuery query) {
    return cluster.withoutMajority().isStrong(query.policy());
  }

  private Optional<BackendAnswer> withoutMajority(ObjectQuery query) {
    return cluster.withoutMajority().goesOn(query.policy(), WithoutMajority.Work.READ)
        ? Optional.empty()
        : Optional.of(BackendAnswer.withoutBody(503, null));
  }

  private Optional<Agreed> agreed(ObjectQuery query) throws InterruptedException {
    MajorityRead read = new MajorityRead(client, order, writeBack, missed, query, !isStrong(query));
    Optional<Agreed> agreed = read.run();
    boolean isOutvoted = agreed.filter(Agreed::hasDissent).isPresent();
    if (isOutvoted || read.hasLookedAgain()) {
      differing.increment();
    }
    if (isOutvoted && !agreed.orElseThrow().state().isBlank()) {
      BackendNode witness = agreed.orElseThrow().answer().node().orElseThrow();
      missed.missed(witness, query.policy(), query.placement().hash());
    }
    return agreed;
  }

  private HandoffSearch search(ObjectQuery query, Agreed agreed) throws InterruptedException {
    return HandoffSearch.of(
        client,
        order,
        cluster.nodesForRead(query.placement()),
        query.request(),
        agreed.supporters(),
        cluster.acknowledged(query.placement()));
  }

  /// @return empty if the primaries could not be given what the search has found
  private Optional<BackendAnswer> afterWriteBack(
      ObjectQuery query, Agreed before, HandoffSearch search) throws InterruptedException {
    List<ShownState> states = new ArrayList<>(List.of(before.state()));
    List<BackendNode> nodes = new ArrayList<>();
    query.placement().members().stream()
        .filter(member -> before.supporters().contains(member.key()))
        .forEach(nodes::add);
    for (Map.Entry<BackendNode, ShownState> found : search.found().entrySet()) {
      if (found.getValue().mayBeAheadOf(before.state())) {
        // A primary that the majority has outvoted only gives, too.
        nodes.add(new BackendNode(found.getKey().device(), found.getKey().partition(), true));
        states.add(found.getValue());
      }
    }
    Optional<CompletableFuture<Levelled>> copying = writeBack.start(query, nodes, states);
    boolean isCopied = copying.isPresent() && await(copying.get());
    Optional<Agreed> after = agreed(query);
    if (after.isEmpty()) {
      return withoutMajority(query);
    }
    // The write-back may have been another read's, which knew nothing of the handoffs.
    ShownState state = after.get().state();
    if (state.isBlank() || (!isCopied && state.isSame(before.state()))) {
      after.get().answer().discard();
      return Optional.empty();
    }
    return after.map(Agreed::answer);
  }

  @CanIgnoreReturnValue
  private boolean await(CompletableFuture<Levelled> copying) throws InterruptedException {
    try {
      return client.newAlarm().await(copying, () -> {}).isWhole();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a write-back ends without an exception", e);
    }
  }

  /// How many reads have found that the primaries differ.
  public long differing() {
    return differing.sum();
  }

  /// How many write-backs have copied everything, or have not.
  public long writeBacks(boolean isWhole) {
    return writeBack.count(isWhole);
  }
}
