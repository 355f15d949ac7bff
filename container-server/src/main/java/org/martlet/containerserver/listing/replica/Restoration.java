package org.martlet.containerserver.listing.replica;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.martlet.common.http.FieldName;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.Incarnation;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.UpdateBatch.RowUpdate;
import org.martlet.common.protocol.UpdateBatch.StatUpdate;
import org.martlet.common.replication.HashRange;
import org.martlet.containerserver.listing.Accounts;
import org.martlet.containerserver.listing.Containers;
import org.martlet.containerserver.listing.ListingFault;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.ListingStore;
import org.martlet.containerserver.listing.SettingsLog;
import org.martlet.containerserver.listing.row.EntryChecks;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataValue;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.Totals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A device's part in the rebuild of lost listings. Each step only merges, and may be repeated.
///
/// - Source: `docs/adr/0074-listings-are-rebuilt.md`.
/// - Threads: those of the device; blocks.
public record Restoration(ListingStore store) {
  private static final Logger LOG = LoggerFactory.getLogger(Restoration.class);
  private static final int PAGE = 500;

  /// Of doubtful settings, only those stay that can neither give a right nor delete.
  private static final List<String> HARMLESS =
      List.of(
          ListingAttributes.OBJECT_LOCK,
          ListingAttributes.ENCRYPTION,
          ListingAttributes.DEFAULT_ENCRYPTION);

  /// @param next where the following page begins
  public record Stats(List<StatUpdate> updates, Optional<ObjectHash> next) {}

  /// Takes the settings from before the loss. If their file is damaged, any of them may have
  /// changed since: tenants' containers are then closed, and their accounts left out.
  public void settings() throws IOException {
    SettingsLog log = store.loss().settings();
    boolean isWhole = log.read((position, entry) -> {});
    Map<ObjectPath, Long> ends = new HashMap<>();
    log.read(
        (position, entry) -> {
          if (entry.isDropped() || (!isWhole && entry.info().isDeleted(Totals.NONE))) {
            ends.put(entry.info().path(), position);
          }
        });
    List<ListingInfo> page = new ArrayList<>();
    log.read(
        (position, entry) -> {
          ListingInfo info = entry.info();
          if (position <= ends.getOrDefault(info.path(), 0L)) {
            return;
          }
          if (isWhole) {
            add(page, info);
          } else if (isClusters(info.path())) {
            add(
                page,
                info.path().container() == null
                    ? info
                    : withFlag(info, ListingAttributes.SETTINGS_LOST));
          } else if (info.path().container() != null) {
            add(
                page,
                new ListingInfo(
                    info.path(),
                    info.created(),
                    info.put(),
                    info.deleted(),
                    info.incarnation().closed(),
                    info.forgotten(),
                    new TreeMap<>(
                        Maps.filterKeys(
                            info.metadata(),
                            name -> HARMLESS.stream().anyMatch(name::equalsIgnoreCase)))));
          }
        });
    merge(page);
  }

  /// Takes the settings of closed containers and their accounts from a database that was given up.
  /// Those of others may have changed since.
  public void settings(KeyValueReader former) throws KeyValueFault {
    List<ListingInfo> page = new ArrayList<>();
    for (ObjectPath container : List.copyOf(store.closed())) {
      for (ObjectPath listing : List.of(container, ObjectPath.account(container.account()))) {
        ListingState state = ListingState.read(former, id(listing));
        Optional.ofNullable(state.info())
            .filter(any -> state.exists())
            .ifPresent(info -> add(page, info));
      }
    }
    merge(page);
  }

  private static boolean isClusters(ObjectPath listing) {
    return listing.account().startsWith(".");
  }

  private ListingId id(ObjectPath listing) {
    return ListingId.of(listing, store.environment().hasher());
  }

  private void add(List<ListingInfo> page, ListingInfo info) {
    page.add(info);
    if (page.size() == PAGE) {
      merge(page);
      page.clear();
    }
  }

  private void merge(List<ListingInfo> states) {
    if (states.isEmpty()) {
      return;
    }
    store
        .submit(
            transaction -> {
              for (ListingInfo info : states) {
                ListingId id = id(info.path());
                ListingInfo old = transaction.info(id);
                transaction.setInfo(id, old == null ? info : ListingInfo.merge(old, info));
              }
              return true;
            })
        .join();
  }

  /// Creates the containers that live rows lack. Those of tenants are closed.
  public List<Containers.Rows> prepareRows(List<RowUpdate> updates) throws ListingFault {
    Map<ObjectPath, ListingInfo> missing = new HashMap<>();
    List<Containers.Rows> changes = new ArrayList<>();
    for (RowUpdate update : updates) {
      ListingId id = id(update.container());
      List<ListingRow> rows =
          update.rows().stream().filter(row -> canList(id.path(), row)).toList();
      Optional<ListingRow> live = rows.stream().filter(RowType.OBJECTS::isLive).findFirst();
      if (live.isPresent() && store.state(id).info() == null) {
        ListingInfo info = substitute(id.path(), live.get().data(), live.get().policy());
        missing.merge(
            id.path(),
            isClusters(id.path())
                ? withFlag(info, ListingAttributes.SETTINGS_LOST)
                : info.with(info.incarnation().closed()),
            ListingInfo::merge);
      }
      changes.add(new Containers.Rows(id, rows, OptionalInt.empty()));
    }
    merge(List.copyOf(missing.values()));
    return changes;
  }

  private static boolean canList(ObjectPath container, ListingRow row) {
    try {
      EntryChecks.check(container, row);
      return true;
    } catch (IllegalArgumentException e) {
      LOG.warn("a row of {} cannot be stored: {}", container, e.getMessage());
      return false;
    }
  }

  /// Creates the accounts that live containers lack. Proxies will look for their users' policies.
  public List<Accounts.Stats> prepareStats(List<StatUpdate> updates) throws ListingFault {
    List<ListingInfo> missing = new ArrayList<>();
    for (StatUpdate update : updates) {
      update.stats().forEach(stat -> EntryChecks.check(update.account(), stat));
      if (update.stats().stream().anyMatch(RowType.CONTAINERS::isLive)
          && store.state(id(update.account())).info() == null) {
        missing.add(
            withFlag(
                substitute(update.account(), update.stats().getFirst().incarnation().at(), 0),
                ListingAttributes.IDENTITY_POLICIES));
      }
    }
    merge(missing);
    return updates.stream()
        .map(update -> new Accounts.Stats(id(update.account()), update.stats(), false, true))
        .toList();
  }

  /// It begins a little later than the true state can have, and so loses a merge with that, but not
  /// with a creation after the loss.
  ///
  /// @param used when the listing is known to have existed
  private ListingInfo substitute(ObjectPath listing, Timestamp used, int policy) {
    Timestamp begun =
        ForeignClock.is(used)
            ? now()
            : Comparators.min(now(), Timestamp.of(used.toInstant().plus(BackendSignature.WINDOW)));
    return ListingInfo.created(listing, Timestamp.ofTicks(used.ticks()), policy)
        .with(new Incarnation(Timestamp.ZERO, begun, policy));
  }

  private Timestamp now() {
    return Timestamp.of(store.environment().clock().instant());
  }

  private static ListingInfo withFlag(ListingInfo info, String name) {
    return info.withMetadata(
        new TreeMap<>(
            Map.of(FieldName.lower(name), new MetadataValue("true", Timestamp.ZERO.nextTick()))));
  }

  /// The reports of this device's containers to their accounts.
  public Stats stats(ObjectHash from) throws ListingFault {
    return store.read(
        stored -> {
          List<StatUpdate> page = new ArrayList<>();
          try (KeyValueCursor states =
              stored.cursor(
                  ListingKeys.LISTINGS,
                  ListingKeys.listings(
                      ListingKind.CONTAINER, new HashRange(from, ObjectHash.MAX)))) {
            for (boolean more = states.first(); more; more = states.next()) {
              if (ListingKeys.isInfo(states.key())) {
                ListingInfo info = ListingInfo.decode(states.value());
                ListingId id = id(info.path());
                if (page.size() == PAGE) {
                  return new Stats(page, Optional.of(id.hash()));
                }
                page.add(
                    new StatUpdate(
                        ObjectPath.account(info.path().account()),
                        List.of(Containers.stat(info, ListingState.read(stored, id).totals()))));
              }
            }
          }
          return new Stats(page, Optional.empty());
        });
  }

  /// Opens a closed container. If it has versions, it goes on keeping them.
  public void reopen(ObjectPath container) throws ListingFault {
    ListingState state = store.state(id(container));
    ListingInfo info = state.info();
    if (info != null && info.incarnation().isClosed()) {
      ListingInfo open = info.with(info.incarnation().reopened()).withPut(now());
      merge(
          List.of(
              state.totals().versions() > 0
                      || info.metadata().containsKey(FieldName.lower(ListingAttributes.OBJECT_LOCK))
                  ? withFlag(open, ListingAttributes.VERSIONING)
                  : open));
    }
  }
}
