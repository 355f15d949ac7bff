package org.martlet.containerserver.listing.replica;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.martlet.common.exchange.ListingRows.Past;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ListingEntry;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.ListingSummary;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.ListingChange;
import org.martlet.containerserver.listing.ListingDigests;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.ListingTransaction;
import org.martlet.containerserver.listing.ScanLimit;
import org.martlet.containerserver.listing.StateHasher;
import org.martlet.containerserver.listing.StoredRows;
import org.martlet.containerserver.listing.row.EntryChecks;
import org.martlet.containerserver.listing.row.EntryCost;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.RowPlace;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.Totals;

/// Compares a device's listings with other replicas, sends them rows and merges theirs.
///
/// No answer depends on which replica gives it: states, rows and digests follow from the merged
/// changes alone. So replicas with the same changes give the same answers.
///
/// - Errors, durability and threads: see [ListingStore].
public final class ListingReplicas {
  /// A span with more bytes than this is compared by blocks first; reading a smaller one whole
  /// is as fast.
  private static final long LARGE_BYTES = 1 << 20;

  /// The approximate limit for the rows of one answer.
  private static final int FETCH_BYTES = 4 << 20;

  /// The most digests of partitions that stay in memory.
  private static final int KEPT_ROOTS = 16_384;

  private final ListingStore store;
  private final MetadataLimits limits;
  private final Map<ListingKind, Summed> summed = new ConcurrentHashMap<>();

  /// @param writes of the store, before the roots were read
  private record Summed(long writes, int partPower, SortedMap<Integer, Digest> roots) {}

  public ListingReplicas(ListingStore store, MetadataLimits limits) {
    this.store = store;
    this.limits = limits;
  }

  /// Listings in the order of their hashes.
  ///
  /// @param next where the next page begins; empty at the end of the range
  public record Page(List<ListingEntry> entries, Optional<ObjectHash> next) {}

  /// The outcome of a request to drop a listing.
  public enum Dropped {
    /// It is gone, with all rows.
    DROPPED,
    /// It has changed; it stays.
    CHANGED,
    /// It was not here.
    GONE
  }

  /// Digests by the first bits of the hash; see [ListingDigests#byPrefix].
  public SortedMap<Integer, Digest> digests(
      ListingKind kind, int bits, int first, int last, int limit) throws ListingFault {
    return store.read(
        stored -> new ListingDigests(stored).byPrefix(kind, bits, first, last, limit));
  }

  /// The digests of all partitions. They are read again only after a write.
  public SortedMap<Integer, Digest> roots(ListingKind kind, int partPower) throws ListingFault {
    long writes = store.writes();
    Summed last = summed.get(kind);
    if (last != null && last.writes() == writes && last.partPower() == partPower) {
      return last.roots();
    }
    SortedMap<Integer, Digest> roots =
        Collections.unmodifiableSortedMap(
            digests(kind, partPower, 0, (1 << partPower) - 1, Integer.MAX_VALUE));
    if (roots.size() <= KEPT_ROOTS) {
      summed.put(kind, new Summed(writes, partPower, roots));
    }
    return roots;
  }

  /// Whether there are no listings of a kind.
  public boolean isEmpty(ListingKind kind) throws ListingFault {
    return digests(kind, 0, 0, 0, 1).isEmpty();
  }

  /// Whether a listing is here, even if it is deleted.
  public boolean has(ListingKind kind, ObjectHash hash) throws ListingFault {
    return store.read(stored -> find(stored, kind, hash)).isPresent();
  }

  public Page listings(ListingKind kind, HashRange range, int limit) throws ListingFault {
    return store.read(
        stored -> {
          List<ListingEntry> entries = new ArrayList<>();
          try (KeyValueCursor cursor =
              stored.cursor(ListingKeys.LISTINGS, ListingKeys.listings(kind, range))) {
            for (boolean more = cursor.first(); more; more = cursor.next()) {
              byte[] key = cursor.key();
              ObjectHash hash = ListingKeys.hashOfListing(key);
              if (ListingKeys.isInfo(key)) {
                continue;
              }
              if (entries.size() == limit) {
                return new Page(entries, Optional.of(hash));
              }
              entries.add(new ListingEntry(hash, Totals.decode(cursor.value()).digest()));
            }
          }
          return new Page(entries, Optional.empty());
        });
  }

  /// The head of a listing, for comparisons.
  ///
  /// @param deleted when it was deleted; [Timestamp#ZERO] if it exists
  /// @param large whether to compare its rows by [#blocks] first
  public record Head(ListingSummary summary, Timestamp deleted, boolean large, Past past) {}

  /// A listing's digests; empty if it is not here.
  ///
  /// @param span the rows that will be compared
  public Optional<Head> head(ListingKind kind, ObjectHash hash, RowSpan span) throws ListingFault {
    return store.read(
        stored -> {
          try (KeyValueSnapshot snapshot = stored.snapshot()) {
            Optional<ListingId> id = find(snapshot, kind, hash);
            return id.isEmpty()
                ? Optional.empty()
                : head(snapshot, id.get(), isLarge(stored, id.get(), span));
          }
        });
  }

  private static boolean isLarge(KeyValueStore stored, ListingId id, RowSpan span)
      throws KeyValueFault {
    long bytes = 0;
    for (RowPlace place : RowPlace.values()) {
      bytes += stored.approximateBytes(ListingKeys.ROWS, ListingKeys.rows(id, place, span));
    }
    return bytes >= LARGE_BYTES;
  }

  private Optional<Head> head(KeyValueReader snapshot, ListingId id, boolean large)
      throws KeyValueFault {
    ListingState state = ListingState.read(snapshot, id);
    @Nullable ListingInfo info = state.info();
    if (info == null) {
      return Optional.empty();
    }
    ListingSummary summary =
        new ListingSummary(
            state.totals().digest(),
            hasher().info(id, info.encode()),
            new ListingDigests(snapshot).nameLeaves(id));
    return Optional.of(
        new Head(
            summary,
            info.isDeleted(state.totals()) ? info.deleted() : Timestamp.ZERO,
            large,
            new Past(info.created(), info.put(), info.forgotten().newest())));
  }

  /// Live and deleted rows in the form for comparisons; empty if the listing is not here.
  ///
  /// @param leaves selects rows by their names
  /// @param span where the page begins, and where the last page ends
  /// @param limit the most rows
  /// @param time after this time, the page ends at its present position
  public Optional<RowDigest.Page> rows(
      ListingKind kind, ObjectHash hash, BitSet leaves, RowSpan span, int limit, Duration time)
      throws ListingFault {
    ScanLimit end = ScanLimit.of(limit, time, store.environment().ticker());
    return store.read(
        stored -> {
          try (KeyValueSnapshot snapshot = stored.snapshot()) {
            Optional<ListingId> id = find(snapshot, kind, hash);
            return id.isEmpty()
                ? Optional.empty()
                : Optional.of(
                    new RowComparison<>(id.get(), RowType.of(kind), hasher(), leaves, end)
                        .run(snapshot, span));
          }
        });
  }

  /// Digests of rows, live and deleted, by blocks of neighbours; empty if the listing is not here.
  ///
  /// @param edge blocks have about 2^edge rows, or more
  /// @param time after this time, the answer ends at its present position, but not before the first
  ///     block
  public Optional<RowBlocks> blocks(
      ListingKind kind, ObjectHash hash, RowSpan span, int edge, Duration time)
      throws ListingFault {
    ScanLimit end = ScanLimit.of(RowBlocks.MAX_BLOCKS, time, store.environment().ticker());
    Optional<ListingId> id = store.read(stored -> find(stored, kind, hash));
    return id.isEmpty() ? Optional.empty() : Optional.of(store.blocks(id.get(), span, edge, end));
  }

  private StateHasher hasher() {
    return store.environment().stateHasher();
  }

  /// Whole rows with the state of their listing, as many as fit into one answer, in the order of
  /// the request. Missing rows are left out. Empty if the listing is not here.
  public Optional<ListingPart> fetch(
      ListingKind kind, ObjectHash hash, List<String> names, EntryCost cost) throws ListingFault {
    return store.read(
        stored -> {
          try (KeyValueSnapshot snapshot = stored.snapshot()) {
            byte @Nullable [] info =
                snapshot.get(ListingKeys.LISTINGS, ListingKeys.info(kind, hash));
            if (info == null) {
              return Optional.empty();
            }
            ListingId id = new ListingId(kind, ListingInfo.decode(info).path(), hash);
            return Optional.of(
                new ListingPart(ByteBuffer.wrap(info), fetch(snapshot, id, names, cost)));
          }
        });
  }

  private static List<ListingPart.Row> fetch(
      KeyValueReader snapshot, ListingId id, List<String> names, EntryCost cost)
      throws KeyValueFault {
    boolean versioned = ListingState.read(snapshot, id).totals().versions() > 0;
    List<StoredRows.@Nullable Stored> found = StoredRows.find(snapshot, id, names, versioned);
    List<ListingPart.Row> rows = new ArrayList<>();
    int bytes = 0;
    for (int i = 0; i < names.size() && bytes < FETCH_BYTES; i++) {
      StoredRows.@Nullable Stored stored = found.get(i);
      if (stored != null) {
        ListingPart.Row row = new ListingPart.Row(names.get(i), ByteBuffer.wrap(stored.value()));
        cost.add(row.bytes());
        bytes += row.bytes();
        rows.add(row);
      }
    }
    return rows;
  }

  /// Merges another replica's rows into a listing, which is created if it is not here.
  ///
  /// @param report whether the container reports to its account even if nothing changes: the other
  ///     replica may have reported less
  /// @return completes once it is durable
  /// @throws IllegalArgumentException with a message for the sender, if the part is malformed or
  ///     cannot be stored
  public CompletableFuture<Boolean> merge(
      ListingKind kind, ObjectHash hash, ListingPart part, boolean report) {
    ListingInfo info = info(kind, hash, part);
    ListingId id = new ListingId(kind, info.path(), hash);
    return store.submit(PartMerge.of(id, RowType.of(kind), info, part.rows(), report, limits));
  }

  /// The path of the listing that a part belongs to.
  ///
  /// @throws IllegalArgumentException as for [#merge]
  public ObjectPath pathOf(ListingKind kind, ObjectHash hash, ListingPart part) {
    return info(kind, hash, part).path();
  }

  /// What merging a part would do.
  public enum Effect {
    NOTHING,

    /// It changes only the listing's own state.
    SETTLES,

    /// Its rows only delete rows that are stored.
    DELETES,
    ADDS
  }

  /// @throws IllegalArgumentException as for [#merge]
  public Effect effect(ListingKind kind, ObjectHash hash, ListingPart part) throws ListingFault {
    ListingInfo info = info(kind, hash, part);
    ListingId id = new ListingId(kind, info.path(), hash);
    PartMerge<?> merge = PartMerge.of(id, RowType.of(kind), info, part.rows(), false, limits);
    return store.read(merge::effect);
  }

  private ListingInfo info(ListingKind kind, ObjectHash hash, ListingPart part) {
    byte[] state = new byte[part.state().remaining()];
    part.state().get(state);
    ListingInfo info;
    try {
      info = ListingInfo.decode(state);
    } catch (KeyValueFault e) {
      throw new IllegalArgumentException("a listing's state cannot be read", e);
    }
    EntryChecks.check(info);
    ListingId named = ListingId.of(info.path(), store.environment().hasher());
    if (named.kind() != kind || !named.hash().equals(hash)) {
      throw new IllegalArgumentException("a listing's state is of another listing");
    }
    return info;
  }

  /// Removes a whole listing that all primaries have, if it has not changed.
  ///
  /// If a report to its account is due, the primaries will send it: they took that over when they
  /// merged the listing.
  public CompletableFuture<Dropped> drop(ListingKind kind, ObjectHash hash, Digest digest)
      throws ListingFault {
    Optional<ListingId> id = store.read(stored -> find(stored, kind, hash));
    return id.isEmpty()
        ? CompletableFuture.completedFuture(Dropped.GONE)
        : store.submit(new Drop(id.get(), digest));
  }

  private record Drop(ListingId id, Digest digest) implements ListingChange<Dropped> {
    @Override
    public boolean alone() {
      return true;
    }

    @Override
    public Dropped apply(ListingTransaction transaction) throws KeyValueFault {
      if (transaction.info(id) == null) {
        return Dropped.GONE;
      }
      if (!transaction.totals(id).digest().equals(digest)) {
        return Dropped.CHANGED;
      }
      transaction.drop(id);
      return Dropped.DROPPED;
    }
  }

  /// Removes, durably, rows that were deleted before a moment, and listings that have no other
  /// rows. Call this only if every other primary has these deletions.
  ///
  /// @param from where to begin: a whole range, or the rest after the last step
  /// @param time after this time, the step ends at its present position
  public CompletableFuture<Reclaim.Step> reclaim(
      ListingKind kind, Reclaim.Position from, ObjectHash last, Timestamp before, Duration time)
      throws ListingFault {
    return reclaim(kind, from, last, before, time, false);
  }

  /// Removes, durably, rows of containers that were deleted before a moment, although a replica
  /// that does not answer may have missed the deletion. If it comes back, it is told again.
  public CompletableFuture<Reclaim.Step> reclaimAlone(
      Reclaim.Position from, ObjectHash last, Timestamp before, Duration time) throws ListingFault {
    return reclaim(ListingKind.CONTAINER, from, last, before, time, true);
  }

  private CompletableFuture<Reclaim.Step> reclaim(
      ListingKind kind,
      Reclaim.Position from,
      ObjectHash last,
      Timestamp before,
      Duration time,
      boolean isAlone)
      throws ListingFault {
    ScanLimit end = ScanLimit.of(Reclaim.ROWS, time, store.environment().ticker());
    Reclaim found =
        store.read(stored -> Reclaim.find(stored, kind, from, last, before, end, isAlone));
    return found.isEmpty()
        ? CompletableFuture.completedFuture(found.step(0, 0))
        : store.submit(found);
  }

  /// The listing with this hash; empty if it is not here.
  static Optional<ListingId> find(KeyValueReader from, ListingKind kind, ObjectHash hash)
      throws KeyValueFault {
    byte @Nullable [] info = from.get(ListingKeys.LISTINGS, ListingKeys.info(kind, hash));
    return info == null
        ? Optional.empty()
        : Optional.of(new ListingId(kind, ListingInfo.decode(info).path(), hash));
  }
}
