package org.martlet.containerserver.listing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ContainerStat;
import org.martlet.common.protocol.FinalDeletion;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowVerdict;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.MetadataUpdate;
import org.martlet.containerserver.listing.row.MultipartRows;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.Totals;
import org.martlet.containerserver.listing.row.VersionRow;

/// The containers of one device, by Swift's rules for their creation and deletion, in a
/// [ListingStore].
///
/// Changes report when they are on stable storage; see [ListingStore] for errors and threads.
public final class Containers {
  private final ListingStore store;
  private final MetadataLimits limits;

  public Containers(ListingStore store, MetadataLimits limits) {
    this.store = store;
    this.limits = limits;
  }

  /// Rows for one container.
  ///
  /// @param createWithPolicy if the container is missing, creates it with this policy
  public record Rows(ListingId container, List<ListingRow> rows, OptionalInt createWithPolicy) {}

  public ListingState state(ListingId id) throws ListingFault {
    return store.state(id);
  }

  /// Rows of the query's policy, or of the container's own if the query has none. Must be closed.
  public ListingReader<ListingRow> list(ListingId id, ListingQuery query) throws ListingFault {
    return store.open(id, RowType.OBJECTS, query);
  }

  /// The same with all versions and delete markers. Must be closed.
  ///
  /// @param query must not be reversed, and must have no path
  /// @param after the version of the marker's name at the end of the previous page; empty if all of
  ///     them were listed
  public ListingReader<VersionRow> versions(
      ListingId id, ListingQuery query, Optional<Timestamp> after) throws ListingFault {
    return store.openVersions(id, query, after);
  }

  /// The same with tombstones and choices, in the order of their keys. Must be closed.
  public ListingReader<ListingRow> allRows(
      ListingId id, ListingQuery query, Optional<Timestamp> after) throws ListingFault {
    return store.openAll(id, query, after);
  }

  /// The names that have any row, from the query's marker on. Must be closed.
  public ListingReader<KnownName> knownNames(ListingId id, ListingQuery query, boolean withFlags)
      throws ListingFault {
    return store.openKnown(id, query, withFlags);
  }

  /// The rows that would replace a stored one, live or deleted.
  public List<ListingRow> known(ListingId id, List<ListingRow> rows) throws ListingFault {
    List<String> names = rows.stream().map(RowType.OBJECTS::name).toList();
    List<StoredRows.@Nullable Stored> found =
        names.isEmpty() ? List.of() : store.read(from -> StoredRows.find(from, id, names, true));
    return IntStream.range(0, rows.size())
        .filter(i -> found.get(i) != null)
        .mapToObj(rows::get)
        .toList();
  }

  /// @param row empty to ask about the container alone
  public RowVerdict judge(ListingId id, Optional<ListingRow> row) throws ListingFault {
    ListingState state = store.state(id);
    @Nullable ListingInfo info = state.info();
    if (info == null) {
      return RowVerdict.NO_CONTAINER;
    }
    if (!state.exists() && (row.isEmpty() || FinalDeletion.is(info.deleted()))) {
      return RowVerdict.DELETED_CONTAINER;
    }
    if (row.isEmpty()) {
      return info.incarnation().isClosed() ? RowVerdict.CLOSED_CONTAINER : RowVerdict.LISTED;
    }
    Optional<ListingRow> listed = store.read(from -> stored(from, id, row.get()));
    if (listed.filter(one -> isLaterChange(one, row.get())).isPresent()) {
      return RowVerdict.CHANGED_LATER;
    }
    if (listed.map(one -> covers(one, row.get())).orElse(!RowType.OBJECTS.isLive(row.get()))) {
      return RowVerdict.LISTED;
    }
    return state.exists() || row.get().data().isAfter(info.deleted())
        ? RowVerdict.UNLISTED
        : RowVerdict.DELETED_CONTAINER;
  }

  private static Optional<ListingRow> stored(KeyValueReader from, ListingId id, ListingRow row)
      throws KeyValueFault {
    String name = RowType.OBJECTS.name(row);
    StoredRows.Stored stored = StoredRows.find(from, id, name, true);
    return stored == null
        ? Optional.empty()
        : Optional.of(RowType.OBJECTS.decode(name, stored.value()));
  }

  /// A record in another storage policy than its row is left to the reconciler. Metadata that a
  /// mirror has brought back lacks the offset of its clock.
  private static boolean isLaterChange(ListingRow listed, ListingRow row) {
    return RowType.OBJECTS.isLive(row)
        && listed.policy() == row.policy()
        && (RowType.OBJECTS.isLive(listed)
            ? (listed.data().equals(row.data())
                && listed.metadata().ticks() > row.metadata().ticks())
            : listed.data().isAfter(row.data()));
  }

  private static boolean covers(ListingRow listed, ListingRow row) {
    ListingRow merged = RowType.OBJECTS.merge(listed, row);
    return RowType.OBJECTS.isLive(listed)
        ? merged.data().equals(listed.data()) && RowType.OBJECTS.isLive(merged)
        : !RowType.OBJECTS.isLive(merged);
  }

  /// Creates a container, or updates its put clock and metadata.
  ///
  /// @param asked the required policy, if any
  /// @param otherwise the policy of a new container if none is required
  public CompletableFuture<ListingOutcome> put(
      ListingId id, OptionalInt asked, int otherwise, MetadataUpdate metadata) {
    return store.submit(transaction -> put(transaction, id, asked, otherwise, metadata));
  }

  private ListingOutcome put(
      ListingTransaction transaction,
      ListingId id,
      OptionalInt asked,
      int otherwise,
      MetadataUpdate metadata)
      throws KeyValueFault {
    Timestamp at = metadata.at();
    @Nullable ListingInfo old = transaction.info(id);
    int wanted = asked.orElse(otherwise);
    ListingInfo info;
    boolean created = true;
    if (old == null) {
      info = ListingInfo.created(id.path(), at, wanted);
    } else if (old.isDeleted(transaction.totals(id))) {
      if (!at.isAfter(old.deleted())) {
        return new ListingOutcome.Superseded();
      }
      info = old.recreated(at, wanted);
    } else if (asked.isPresent() && asked.getAsInt() != old.policy()) {
      return new ListingOutcome.WrongPolicy(old.policy());
    } else {
      info = old.withPut(at);
      created = false;
    }
    info = info.withMetadata(metadata.entries()).tidied(limits, transaction.now());
    @Nullable String violation = limits.violation(info.metadata());
    if (violation != null) {
      return new ListingOutcome.TooMuchMetadata(violation);
    }
    transaction.setInfo(id, info);
    return created
        ? new ListingOutcome.Created(info.policy())
        : new ListingOutcome.Updated(info.policy());
  }

  /// Updates a container's metadata.
  ///
  /// @param touch whether to update the put clock, too
  public CompletableFuture<ListingOutcome> post(
      ListingId id, MetadataUpdate metadata, boolean touch) {
    return store.submit(
        transaction -> {
          @Nullable ListingInfo old = transaction.info(id);
          if (old == null || old.isDeleted(transaction.totals(id))) {
            return new ListingOutcome.Missing(old != null);
          }
          ListingInfo info =
              (touch ? old.withPut(metadata.at()) : old)
                  .withMetadata(metadata.entries())
                  .tidied(limits, transaction.now());
          @Nullable String violation = limits.violation(info.metadata());
          if (violation != null && MetadataLimits.concern(metadata)) {
            return new ListingOutcome.TooMuchMetadata(violation);
          }
          transaction.setInfo(id, info);
          return new ListingOutcome.Updated(info.policy());
        });
  }

  /// Deletes a container that has no rows in any policy. A [FinalDeletion] is never refused: if the
  /// container was created again since, it removes only what is left of the life before.
  public CompletableFuture<ListingOutcome> delete(ListingId id, Timestamp at) {
    return store.submit(
        transaction -> {
          @Nullable ListingInfo old = transaction.info(id);
          if (old == null) {
            return new ListingOutcome.Missing(false);
          }
          Totals totals = transaction.totals(id);
          boolean isFinal = FinalDeletion.is(at);
          if (!isFinal && totals.all().rows() != 0) {
            return new ListingOutcome.NotEmpty();
          }
          ListingInfo info =
              old.withDeleted(at)
                  .withMetadata(MetadataUpdate.removal(old, at))
                  .tidied(limits, transaction.now());
          if (!isFinal && !info.isDeleted(totals)) {
            return new ListingOutcome.Superseded();
          }
          transaction.setInfo(id, info);
          return new ListingOutcome.Deleted(isFinal || !old.isDeleted(totals));
        });
  }

  /// Lets live rows undo this [FinalDeletion].
  ///
  /// @return whether there is such a container
  public static CompletableFuture<Boolean> revoke(
      ListingStore store, ListingId id, Timestamp deletion) {
    return store.submit(
        transaction -> {
          @Nullable ListingInfo old = transaction.info(id);
          if (old != null) {
            transaction.setInfo(id, old.withDeleted(FinalDeletion.revoked(deletion)));
          }
          return old != null;
        });
  }

  /// Merges rows into containers, all in one batch.
  ///
  /// A deleted container accepts rows, too, and exists again if one of them is live: the object was
  /// stored, so it must be listed. After a [FinalDeletion], that needs [#revoke].
  ///
  /// @return for each whether there is such a container
  public CompletableFuture<List<Boolean>> merge(List<Rows> updates) {
    return store.submit(new Merge(updates, OptionalLong.empty()));
  }

  /// The same for rows that the log of the device's objects has, at this sequence. They are durable
  /// through that log until [ListingStore#synced].
  public CompletableFuture<Boolean> mergeLogged(Rows update, long sequence) {
    return store
        .submit(new Merge(List.of(update), OptionalLong.of(sequence)))
        .thenApply(List::getFirst);
  }

  private record Merge(List<Rows> updates, OptionalLong loggedAt)
      implements ListingChange<List<Boolean>> {
    @Override
    public int cost() {
      return 1 + updates.stream().mapToInt(update -> update.rows().size()).sum();
    }

    @Override
    public List<ChangedRows<?>> changedRows() {
      return updates.stream().<ChangedRows<?>>map(Merge::changedRows).toList();
    }

    private static ChangedRows<ListingRow> changedRows(Rows update) {
      return new ChangedRows<>(
          update.container(),
          update.rows(),
          some -> {
            Rows fewer = new Rows(update.container(), some, update.createWithPolicy());
            return new Merge(List.of(fewer), OptionalLong.empty());
          });
    }

    @Override
    public void prefetch(ListingTransaction transaction) throws KeyValueFault {
      for (Rows update : updates) {
        transaction.prefetch(update.container(), RowType.OBJECTS, update.rows());
      }
    }

    @Override
    public List<Boolean> apply(ListingTransaction transaction) throws KeyValueFault {
      List<Boolean> known = new ArrayList<>(updates.size());
      for (Rows update : updates) {
        known.add(apply(transaction, update));
      }
      return known;
    }

    private static boolean apply(ListingTransaction transaction, Rows update) throws KeyValueFault {
      ListingId id = update.container();
      if (transaction.info(id) == null) {
        if (update.createWithPolicy().isEmpty() || update.rows().isEmpty()) {
          return false;
        }
        Timestamp at = update.rows().getFirst().data();
        transaction.setInfo(
            id, ListingInfo.created(id.path(), at, update.createWithPolicy().getAsInt()));
      }
      for (ListingRow row : update.rows()) {
        transaction.mergeReported(id, MultipartRows.withParts(row));
      }
      return true;
    }
  }

  /// The report of a container to its account.
  public static ContainerStat stat(ListingInfo info, Totals totals) {
    String name = info.path().container();
    if (name == null) {
      throw new IllegalArgumentException("not a container: " + info.path());
    }
    SortedMap<Integer, ContainerStat.Usage> usage = new TreeMap<>();
    totals
        .byPolicy()
        .forEach(
            (policy, sum) ->
                usage.put(policy, new ContainerStat.Usage(sum.objects(), sum.bytes())));
    return new ContainerStat(
        name,
        info.put(),
        info.deleted(),
        info.incarnation(),
        totals.rows().with(info.forgotten()),
        usage);
  }
}
