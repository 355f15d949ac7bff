package org.martlet.clusterclient.listing;

import com.google.common.util.concurrent.Striped;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.BackendNode;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ListingPages;
import org.martlet.clusterclient.backend.Members;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.common.exchange.RowExchange;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.replication.RowSpan;

/// Returns only pages whose rows a majority of the primaries has. A HEAD counts as a page that
/// depends on all rows.
///
/// - Bounds: accounts are spread over [#SHARES]. In each, [#MAX_RECONCILING] reads reconcile at a
///   time, and the others wait.
/// - Source: `docs/adr/0025-majorities.md`.
public final class MajorityPages implements ListingPages {
  private static final int SHARES = 8;
  private static final int MAX_RECONCILING = 32;

  /// How often a read begins at most, if devices fail while it reconciles.
  private static final int ATTEMPTS = 3;

  private final StorageCluster cluster;
  private final boolean isStrict;
  private final Striped<Semaphore> shares = Striped.semaphore(SHARES, MAX_RECONCILING);
  private final LongAdder reconciled = new LongAdder();
  private final LongAdder copiedRows = new LongAdder();

  public MajorityPages(StorageCluster cluster) {
    this(cluster, false);
  }

  /// Answers 503 without a majority, whatever the storage policy says.
  public static MajorityPages strict(StorageCluster cluster) {
    return new MajorityPages(cluster, true);
  }

  private MajorityPages(StorageCluster cluster, boolean isStrict) {
    this.isStrict = isStrict;
    this.cluster = cluster;
  }

  /// How many pages were returned after their replicas had differed.
  public long reconciled() {
    return reconciled.sum();
  }

  /// How many rows were brought from one replica to another for that.
  public long copiedRows() {
    return copiedRows.sum();
  }

  @Override
  public BackendAnswer read(BackendRequest request, boolean newest) throws InterruptedException {
    Members members = cluster.members(request.path());
    return members.placement().members().size() == 1
        ? cluster.read(request, newest)
        : new Read(members, request, newest).run();
  }

  /// One read of a page.
  private final class Read {
    private final Members members;
    private final BackendRequest request;
    private final boolean newest;

    /// When it stops reconciling. What it has copied stays, so the next read gets further.
    private final long end;

    Read(Members members, BackendRequest request, boolean newest) {
      this.members = members;
      this.request = request;
      this.newest = newest;
      this.end = members.clock().nanos() + cluster.config().nodeTimeout().toNanos();
    }

    /// The first attempt soon gives up on a device that falls silent: the next one does without it.
    BackendAnswer run() throws InterruptedException {
      BackendConfig config = cluster.config();
      BackendRequest telling =
          request.withHeaders(request.headers().copy().set(BackendHeaders.TELL_SPAN, "true"));
      Set<BackendNode> left = new HashSet<>();
      Set<BackendNode> failed = new HashSet<>();
      int attempt = 1;
      while (true) {
        try (Poll poll = new Poll(members, telling, cluster.listingHedging(), failed)) {
          Optional<Reply> first = poll.open(config.nodeTimeout());
          boolean isFinal =
              first.isPresent() && (first.get().isRefusal() || poll.confirm(first.get()));
          if (poll.isHeard() && left.addAll(poll.left())) {
            // The others may have answered before it handed the listing over to them.
            continue;
          }
          if (isFinal) {
            return poll.take(first.get());
          }
          if (first.isEmpty() || !poll.isHeard()) {
            return withoutMajority(poll);
          }
          RowSpan span = first.get().proof().span().orElse(RowSpan.ALL);
          Optional<Reply> page =
              reconcile(
                  poll, span, attempt == 1 ? config.postQuorumTimeout() : config.nodeTimeout());
          if (page.isPresent()) {
            return poll.take(page.get());
          }
          if (attempt++ == ATTEMPTS || nanosLeft() <= 0) {
            return withoutMajority(poll);
          }
        }
      }
    }

    private BackendAnswer withoutMajority(Poll poll) throws InterruptedException {
      WithoutMajority rule = cluster.withoutMajority();
      int policy =
          poll.replies().stream()
              .flatMapToInt(reply -> reply.head().policy().stream())
              .findFirst()
              .orElse(rule.defaultPolicy());
      return !isStrict && rule.goesOn(policy, WithoutMajority.Work.LISTING)
          ? unconfirmed(poll)
          : BackendAnswer.withoutBody(503, null);
    }

    /// The page of one replica.
    private BackendAnswer unconfirmed(Poll poll) throws InterruptedException {
      Optional<Reply> page = poll.page().filter(reply -> reply.exists() && !newest);
      return page.isPresent() ? poll.take(page.get()) : cluster.read(request, newest);
    }

    private Optional<Reply> reconcile(Poll poll, RowSpan span, Duration patience)
        throws InterruptedException {
      Semaphore reconciling = shares.get(request.path().account());
      if (!reconciling.tryAcquire(nanosLeft(), TimeUnit.NANOSECONDS)) {
        return Optional.empty();
      }
      try {
        // Deleted rows of any age hide the names of an import's source, and mirrors send them.
        boolean isHeld =
            poll.replies().stream()
                .map(reply -> reply.head().headers())
                .anyMatch(
                    told ->
                        told.names().stream()
                            .anyMatch(
                                name -> ListingAttributes.meansCopies(name, told.getOr(name, ""))));
        RowExchange.Terms terms =
            new RowExchange.Terms(
                isHeld ? Timestamp.ZERO : cluster.reclaimedBefore(),
                () -> nanosLeft() > 0,
                (rows, bytes) -> copiedRows.add(rows));
        Optional<Reply> page =
            new Reconciliation(members, poll, terms, cluster.reclaimedBefore(), patience).run(span);
        page.ifPresent(found -> reconciled.increment());
        return page;
      } finally {
        reconciling.release();
      }
    }

    private long nanosLeft() {
      return end - members.clock().nanos();
    }
  }
}
