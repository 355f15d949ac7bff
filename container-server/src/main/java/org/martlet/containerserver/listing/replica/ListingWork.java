package org.martlet.containerserver.listing.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.FieldName;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.HashRange;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.ScanLimit;
import org.martlet.containerserver.listing.row.AgeMark;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataValue;
import org.martlet.containerserver.listing.row.MisplacedMark;
import org.martlet.containerserver.listing.row.Totals;

/// Finds work for background services in a device's listings: objects in the wrong storage policy,
/// and deleted accounts that still have containers.
///
/// - Errors, durability and threads: see [ListingStore].
public final class ListingWork {
  private final ListingStore store;

  public ListingWork(ListingStore store) {
    this.store = store;
  }

  /// An account that is marked as deleted and has containers.
  public record DeletedAccount(ListingId id, Timestamp deleted, long containers) {}

  /// @param next where the next page begins; empty at the end
  public record DeletedAccounts(List<DeletedAccount> accounts, Optional<ObjectHash> next) {}

  /// Marks of containers that have rows of other policies than their own, in order of hash.
  ///
  /// @param from inclusive
  public List<MisplacedMark> misplaced(ObjectHash from, int limit) throws ListingFault {
    return store.read(
        stored -> {
          List<MisplacedMark> found = new ArrayList<>();
          try (KeyValueCursor cursor =
              stored.cursor(ListingKeys.MISPLACED, KeyRange.of(ListingKeys.mark(from), null))) {
            boolean more = cursor.first();
            while (more && found.size() < limit) {
              found.add(MisplacedMark.decode(ObjectHash.of(cursor.key()), cursor.value()));
              more = cursor.next();
            }
          }
          return found;
        });
  }

  /// Rows of other policies than their container's, including deleted ones; empty if the container
  /// is not here.
  public Optional<MisplacedRows.Page> misplacedRows(
      ObjectHash container, MisplacedRows.Position from, int limit, Duration time)
      throws ListingFault {
    ScanLimit end = ScanLimit.of(limit, time, store.environment().ticker());
    return store.read(
        stored -> {
          try (KeyValueSnapshot snapshot = stored.snapshot()) {
            Optional<ListingId> id =
                ListingReplicas.find(snapshot, ListingKind.CONTAINER, container);
            if (id.isEmpty()) {
              return Optional.empty();
            }
            @Nullable ListingInfo info = ListingState.read(snapshot, id.get()).info();
            return info == null
                ? Optional.empty()
                : Optional.of(MisplacedRows.find(snapshot, id.get(), info, from, end));
          }
        });
  }

  /// Removes a container's mark, unless it has got more such rows since.
  ///
  /// @param changed of the mark that the caller has read
  public CompletableFuture<Boolean> settleMisplaced(ObjectHash container, Timestamp changed) {
    return store.submit(
        transaction -> {
          transaction.settleMisplaced(container, changed);
          return true;
        });
  }

  /// Accounts that are marked as deleted and still have containers, in order of hash.
  ///
  /// - Cost: reads every account of the device, and ends early after a time.
  ///
  /// @param from inclusive
  public DeletedAccounts deletedAccounts(ObjectHash from, int limit, Duration time)
      throws ListingFault {
    Found<DeletedAccount> found =
        search(
            ListingKind.ACCOUNT,
            from,
            ScanLimit.of(limit, time, store.environment().ticker()),
            (id, info, totals) -> {
              long containers = totals.all().rows();
              return info.isDeleted(totals) && containers > 0
                  ? Optional.of(new DeletedAccount(id, info.deleted(), containers))
                  : Optional.empty();
            });
    return new DeletedAccounts(found.all, found.next);
  }

  /// What an account uses.
  ///
  /// @param use live containers as rows, with their objects and bytes
  /// @param attributes those that were asked for and have a value, by lower-case name
  public record UsedAccount(
      ListingId id, Totals.OfPolicy use, SortedMap<String, String> attributes) {}

  /// @param next where the next page begins; empty at the end
  public record UsedAccounts(List<UsedAccount> accounts, Optional<ObjectHash> next) {}

  /// Existing accounts, in order of hash.
  ///
  /// @param from inclusive
  /// @param attributes names of headers
  public UsedAccounts accounts(
      ObjectHash from, int limit, Duration time, Collection<String> attributes)
      throws ListingFault {
    List<String> names = attributes.stream().map(FieldName::lower).toList();
    Found<UsedAccount> found =
        search(
            ListingKind.ACCOUNT,
            from,
            ScanLimit.of(limit, time, store.environment().ticker()),
            (id, info, totals) ->
                info.isDeleted(totals)
                    ? Optional.empty()
                    : Optional.of(new UsedAccount(id, totals.all(), values(info, names))));
    return new UsedAccounts(found.all, found.next);
  }

  /// @param attributes those that were asked for and have a value
  public record UsedContainer(
      ListingId id, Totals.OfPolicy use, SortedMap<String, String> attributes) {}

  /// @param next where the next page begins; empty at the end
  public record UsedContainers(List<UsedContainer> containers, Optional<ObjectHash> next) {}

  /// What existing containers use, in order of hash.
  ///
  /// @param from inclusive
  /// @param attributes names of headers, in lower case
  public UsedContainers usage(ObjectHash from, int limit, Duration time, List<String> attributes)
      throws ListingFault {
    Found<UsedContainer> found =
        search(
            ListingKind.CONTAINER,
            from,
            ScanLimit.of(limit, time, store.environment().ticker()),
            (id, info, totals) ->
                info.isDeleted(totals)
                    ? Optional.empty()
                    : Optional.of(
                        new UsedContainer(id, totals.of(info.policy()), values(info, attributes))));
    return new UsedContainers(found.all, found.next);
  }

  private static SortedMap<String, String> values(ListingInfo info, List<String> names) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String name : names) {
      @Nullable MetadataValue value = info.metadata().get(name);
      if (value != null && !value.value().isEmpty()) {
        values.put(name, value.value());
      }
    }
    return values;
  }

  /// @param digest of its own state and all its rows
  public record FoundContainer(ObjectPath path, Digest digest) {}

  /// Containers.
  ///
  /// @param next where the next page begins; empty at the end
  public record FoundContainers(List<FoundContainer> containers, Optional<ObjectHash> next) {}

  /// Existing containers with an attribute that is true, in order of hash.
  ///
  /// - Cost: reads every container of the device, and ends early after a time.
  ///
  /// @param attribute a header's name
  /// @param from inclusive
  public FoundContainers containersWith(String attribute, ObjectHash from, int limit, Duration time)
      throws ListingFault {
    String name = FieldName.lower(attribute);
    return containers(
        metadata -> {
          @Nullable MetadataValue value = metadata.get(name);
          return value != null && value.value().equalsIgnoreCase("true");
        },
        from,
        limit,
        time);
  }

  /// The same for any value of the attribute, or of any attribute that begins like this if it ends
  /// with a hyphen.
  public FoundContainers containersHaving(
      String attribute, ObjectHash from, int limit, Duration time) throws ListingFault {
    String name = FieldName.lower(attribute);
    String end = name.endsWith("-") ? name + Character.MAX_VALUE : name + '\0';
    return containers(
        metadata ->
            metadata.subMap(name, end).values().stream()
                .anyMatch(value -> !value.value().isEmpty()),
        from,
        limit,
        time);
  }

  private FoundContainers containers(
      Predicate<SortedMap<String, MetadataValue>> wanted, ObjectHash from, int limit, Duration time)
      throws ListingFault {
    Found<FoundContainer> found =
        search(
            ListingKind.CONTAINER,
            from,
            ScanLimit.of(limit, time, store.environment().ticker()),
            (id, info, totals) ->
                wanted.test(info.metadata()) && !info.isDeleted(totals)
                    ? Optional.of(new FoundContainer(id.path(), totals.digest()))
                    : Optional.empty());
    return new FoundContainers(found.all, found.next);
  }

  /// Works on a container's index by age for some time.
  ///
  /// @return whether it has all rows; from then on, changes update it
  public CompletableFuture<Boolean> indexAges(ObjectPath container, Duration time) {
    long end = store.environment().ticker().read() + time.toNanos();
    return indexAges(id(container), end);
  }

  private CompletableFuture<Boolean> indexAges(ListingId id, long end) {
    return store
        .submit(new AgeIndexing(id))
        .thenCompose(
            isWhole ->
                isWhole || store.environment().ticker().read() - end >= 0
                    ? CompletableFuture.completedFuture(isWhole)
                    : indexAges(id, end));
  }

  /// Rows of a container by age; empty if its index is not complete.
  public Optional<AgedRows.Page> agedRows(
      ObjectPath container,
      AgedRows.Wanted wanted,
      AgedRows.Position from,
      int limit,
      Duration time)
      throws ListingFault {
    ScanLimit end = ScanLimit.of(limit, time, store.environment().ticker());
    return byAge(container, (stored, id) -> AgedRows.find(stored, id, wanted, from, end));
  }

  /// Whether an old version, or a delete marker, is among the rows that are wanted; empty if the
  /// container's index by age does not have all of them.
  ///
  /// @param row its name, see [org.martlet.containerserver.listing.row.VersionKey]
  public Optional<Boolean> isAged(ObjectPath container, AgedRows.Wanted wanted, String row)
      throws ListingFault {
    return byAge(container, (stored, id) -> AgedRows.isWanted(stored, id, wanted, row));
  }

  /// Reads a container's index by age.
  @FunctionalInterface
  private interface AgeReader<T> {
    T read(KeyValueReader stored, ListingId id) throws KeyValueFault;
  }

  private <T> Optional<T> byAge(ObjectPath container, AgeReader<T> reader) throws ListingFault {
    ListingId id = id(container);
    return store.read(
        stored -> {
          try (KeyValueSnapshot snapshot = stored.snapshot()) {
            ListingState state = ListingState.read(snapshot, id);
            @Nullable AgeMark mark =
                AgeMark.inForce(snapshot, id, state.info(), state.totals().changed());
            return mark == null || !mark.isWhole()
                ? Optional.empty()
                : Optional.of(reader.read(snapshot, id));
          }
        });
  }

  private ListingId id(ObjectPath container) {
    return ListingId.of(container, store.environment().hasher());
  }

  private record Found<T>(List<T> all, Optional<ObjectHash> next) {}

  /// Makes a result from a listing; empty for none.
  @FunctionalInterface
  private interface Judge<T> {
    Optional<T> of(ListingId id, ListingInfo info, Totals totals) throws KeyValueFault;
  }

  private <T> Found<T> search(ListingKind kind, ObjectHash from, ScanLimit end, Judge<T> judge)
      throws ListingFault {
    HashRange range = new HashRange(from, new ObjectHash(-1, -1));
    return store.read(
        stored -> {
          List<T> found = new ArrayList<>();
          try (KeyValueCursor cursor =
              stored.cursor(ListingKeys.LISTINGS, ListingKeys.listings(kind, range))) {
            @Nullable ListingInfo info = null;
            for (boolean more = cursor.first(); more; more = cursor.next()) {
              byte[] key = cursor.key();
              ObjectHash hash = ListingKeys.hashOfListing(key);
              if (ListingKeys.isInfo(key)) {
                if (end.isReached()) {
                  return new Found<>(found, Optional.of(hash));
                }
                info = ListingInfo.decode(cursor.value());
                end.looked();
              } else if (info != null) {
                ListingId id = new ListingId(kind, info.path(), hash);
                Optional<T> told = judge.of(id, info, Totals.decode(cursor.value()));
                if (told.isPresent()) {
                  found.add(told.get());
                  end.found(1);
                }
                info = null;
              }
            }
          }
          return new Found<>(found, Optional.empty());
        });
  }
}
