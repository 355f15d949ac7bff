package org.martlet.containerserver.listing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ContainerStat;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.MetadataUpdate;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.Totals;

/// The accounts of one device, by Swift's rules for their creation and deletion, in a
/// [ListingStore].
///
/// A deleted account stays deleted until it is reclaimed, whatever its containers report. Until
/// then, nobody can use its name again.
///
/// Changes report when they are on stable storage; see [ListingStore] for errors and threads.
public final class Accounts {
  private final ListingStore store;
  private final MetadataLimits limits;

  public Accounts(ListingStore store, MetadataLimits limits) {
    this.store = store;
    this.limits = limits;
  }

  /// Reports about containers of one account.
  ///
  /// @param create whether to create the account if it is missing
  /// @param evenIfDeleted whether a deleted account accepts them, too
  public record Stats(
      ListingId account, List<ContainerStat> stats, boolean create, boolean evenIfDeleted) {}

  public ListingState state(ListingId id) throws ListingFault {
    return store.state(id);
  }

  /// Must be closed.
  public ListingReader<ContainerStat> list(ListingId id, ListingQuery query) throws ListingFault {
    return store.open(id, RowType.CONTAINERS, query);
  }

  /// Creates an account, or updates its put clock and metadata.
  public CompletableFuture<ListingOutcome> put(ListingId id, MetadataUpdate metadata) {
    return store.submit(
        transaction -> {
          @Nullable ListingInfo old = transaction.info(id);
          if (old != null && old.isDeleted(Totals.NONE)) {
            return new ListingOutcome.RecentlyDeleted();
          }
          ListingInfo info =
              old == null
                  ? ListingInfo.created(id.path(), metadata.at(), 0)
                  : old.withPut(metadata.at());
          return store(transaction, id, info.withMetadata(metadata.entries()), old == null);
        });
  }

  /// Updates an account's metadata.
  public CompletableFuture<ListingOutcome> post(ListingId id, MetadataUpdate metadata) {
    return store.submit(
        transaction -> {
          @Nullable ListingInfo old = transaction.info(id);
          if (old == null || old.isDeleted(Totals.NONE)) {
            return new ListingOutcome.Missing(old != null);
          }
          return store(transaction, id, old.withMetadata(metadata.entries()), false);
        });
  }

  private ListingOutcome store(
      ListingTransaction transaction, ListingId id, ListingInfo untidy, boolean created)
      throws KeyValueFault {
    ListingInfo info = untidy.tidied(limits, transaction.now());
    @Nullable String violation = limits.violation(info.metadata());
    if (violation != null) {
      return new ListingOutcome.TooMuchMetadata(violation);
    }
    transaction.setInfo(id, info);
    return created ? new ListingOutcome.Created(0) : new ListingOutcome.Updated(0);
  }

  /// Marks an account as deleted; the reaper deletes its containers.
  public CompletableFuture<ListingOutcome> delete(ListingId id, Timestamp at) {
    return store.submit(
        transaction -> {
          @Nullable ListingInfo old = transaction.info(id);
          if (old == null || old.isDeleted(Totals.NONE)) {
            return new ListingOutcome.Missing(old != null);
          }
          if (!at.isAfter(old.put())) {
            return new ListingOutcome.Superseded();
          }
          transaction.setInfo(
              id,
              old.withDeleted(at)
                  .withMetadata(MetadataUpdate.removal(old, at))
                  .tidied(limits, transaction.now()));
          return new ListingOutcome.Deleted(true);
        });
  }

  /// Merges reports about containers into accounts, all in one batch. A deleted account accepts
  /// only reports that containers are gone.
  ///
  /// @return for each whether there is such an account
  public CompletableFuture<List<Boolean>> merge(List<Stats> updates) {
    return store.submit(new Merge(updates));
  }

  private record Merge(List<Stats> updates) implements ListingChange<List<Boolean>> {
    @Override
    public int cost() {
      return 1 + updates.stream().mapToInt(update -> update.stats().size()).sum();
    }

    @Override
    public List<ChangedRows<?>> changedRows() {
      return updates.stream().<ChangedRows<?>>map(Merge::changedRows).toList();
    }

    private static ChangedRows<ContainerStat> changedRows(Stats update) {
      return new ChangedRows<>(
          update.account(),
          update.stats(),
          some ->
              new Merge(
                  List.of(
                      new Stats(update.account(), some, update.create(), update.evenIfDeleted()))));
    }

    @Override
    public void prefetch(ListingTransaction transaction) throws KeyValueFault {
      for (Stats update : updates) {
        transaction.prefetch(update.account(), RowType.CONTAINERS, update.stats());
      }
    }

    @Override
    public List<Boolean> apply(ListingTransaction transaction) throws KeyValueFault {
      List<Boolean> known = new ArrayList<>(updates.size());
      for (Stats update : updates) {
        known.add(apply(transaction, update));
      }
      return known;
    }

    private static boolean apply(ListingTransaction transaction, Stats update)
        throws KeyValueFault {
      ListingId id = update.account();
      @Nullable ListingInfo info = transaction.info(id);
      if (info == null) {
        if (!update.create() || update.stats().isEmpty()) {
          return false;
        }
        Timestamp at = update.stats().getFirst().put();
        transaction.setInfo(id, ListingInfo.created(id.path(), at, 0));
      }
      boolean closed = info != null && info.isDeleted(Totals.NONE) && !update.evenIfDeleted();
      boolean all = true;
      for (ContainerStat stat : update.stats()) {
        boolean taken = !closed || !RowType.CONTAINERS.isLive(stat);
        all &= taken;
        if (taken) {
          transaction.merge(id, RowType.CONTAINERS, stat);
        }
      }
      return all;
    }
  }
}
