package org.martlet.containerserver.listing;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPlace;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.VersionKey;

/// Finds the current version among a name's live rows, by the same rule as object servers: the one
/// that was written last, unless another one was made current after that and still exists.
///
/// - Cost: a few rows, however many versions there are.
public final class CurrentVersion {
  private static final List<RowPlace> LIVE =
      List.of(RowPlace.LISTED, RowPlace.GONE, RowPlace.OLDER);

  private static final Comparator<ListingRow> ORDER =
      Comparator.comparing(CurrentVersion::written).thenComparing(row -> row.version().moment());

  private final KeyValueReader stored;
  private final ListingId id;
  private final String name;

  public CurrentVersion(KeyValueReader stored, ListingId id, String name) {
    this.stored = stored;
    this.id = id;
    this.name = name;
  }

  /// When a version was written. That of a version is in its name.
  public static Timestamp written(ListingRow row) {
    Timestamp moment = row.version().moment();
    return moment.equals(Timestamp.ZERO) ? row.data() : moment;
  }

  /// Whether a row says which version was made current, for a name that still exists.
  public static <R> boolean isChoiceThatCounts(KeyValueReader stored, ListingId id, R row)
      throws KeyValueFault {
    return row instanceof ListingRow listed
        && listed.version().isChoice()
        && new CurrentVersion(stored, id, listed.name()).before().isPresent();
  }

  /// Which version is current.
  ///
  /// @param since when it became that
  record Current(ListingRow row, Timestamp since) {}

  /// When an older version was made current last; empty if that never happened.
  public Optional<Timestamp> chosen() throws KeyValueFault {
    return stored(VersionKey.of(name, ListedVersion.CHOICE), List.of(RowPlace.DELETED))
        .map(ListingRow::data);
  }

  /// The version that is stored as current.
  public Optional<ListingRow> before() throws KeyValueFault {
    Optional<ListingRow> listed = first(RowPlace.LISTED, name, Map.of());
    return listed.isPresent() ? listed : first(RowPlace.GONE, name, Map.of());
  }

  /// The present current version.
  ///
  /// @param changed rows of this name that differ from the stored ones, by their keys; null for
  ///     removed rows
  Optional<Current> now(Optional<ListingRow> before, Map<String, @Nullable ListingRow> changed)
      throws KeyValueFault {
    String choiceKey = VersionKey.of(name, ListedVersion.CHOICE);
    Optional<ListingRow> choiceBefore = stored(choiceKey, List.of(RowPlace.DELETED));
    Optional<ListingRow> choice =
        changed.containsKey(choiceKey) ? Optional.ofNullable(changed.get(choiceKey)) : choiceBefore;
    Optional<ListingRow> newest = newestOf(changed);
    if (before.isPresent()) {
      newest = newer(newest, newestStored(before.get(), choiceBefore.isPresent(), changed));
    }
    if (newest.isEmpty()
        || choice.isEmpty()
        || !choice.get().data().isAfter(written(newest.get()))) {
      return newest.map(CurrentVersion::asWritten);
    }
    Timestamp since = choice.get().data();
    String key = VersionKey.of(name, choice.get().version().chosen());
    Optional<ListingRow> chosen =
        changed.containsKey(key) ? Optional.ofNullable(changed.get(key)) : stored(key, LIVE);
    chosen = chosen.filter(RowType.OBJECTS::isLive);
    return chosen.isPresent()
        ? chosen.map(row -> new Current(row, since))
        : newest.map(CurrentVersion::asWritten);
  }

  private static Current asWritten(ListingRow row) {
    return new Current(row, written(row));
  }

  private static Optional<ListingRow> newestOf(Map<String, @Nullable ListingRow> changed) {
    Optional<ListingRow> newest = Optional.empty();
    for (@Nullable ListingRow row : changed.values()) {
      if (row != null && RowType.OBJECTS.isLive(row)) {
        newest = newer(newest, Optional.of(row));
      }
    }
    return newest;
  }

  /// The last written one of the live rows that have not changed.
  ///
  /// @param isChosen whether others may be newer than the version that is stored as current
  private Optional<ListingRow> newestStored(
      ListingRow before, boolean isChosen, Map<String, ?> changed) throws KeyValueFault {
    String key = RowType.OBJECTS.name(before);
    if (!isChosen && !changed.containsKey(key)) {
      return Optional.of(before);
    }
    Optional<ListingRow> newest = changed.containsKey(name) ? Optional.empty() : stored(name, LIVE);
    // A database may keep traces of removed rows, so the search should not begin with them.
    boolean isFirst = !isChosen && VersionKey.isVersion(key);
    String from = isFirst ? key : VersionKey.of(name, ListedVersion.CHOICE);
    for (RowPlace place : LIVE) {
      newest = newer(newest, first(place, from, changed));
    }
    return newest;
  }

  private static Optional<ListingRow> newer(Optional<ListingRow> a, Optional<ListingRow> b) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.isEmpty() ? b : a;
    }
    return ORDER.compare(a.get(), b.get()) >= 0 ? a : b;
  }

  private Optional<ListingRow> stored(String key, List<RowPlace> places) throws KeyValueFault {
    for (RowPlace place : places) {
      byte @Nullable [] value =
          stored.get(
              ListingKeys.ROWS, ListingKeys.row(id, place, key.getBytes(StandardCharsets.UTF_8)));
      if (value != null) {
        return Optional.of(RowType.OBJECTS.decode(key, value));
      }
    }
    return Optional.empty();
  }

  /// The first row of this name from a key on; this is the newest version.
  private Optional<ListingRow> first(RowPlace place, String from, Map<String, ?> without)
      throws KeyValueFault {
    KeyRange range =
        KeyRange.of(
            ListingKeys.row(id, place, from.getBytes(StandardCharsets.UTF_8)),
            ListingKeys.row(id, place, (name + '\1').getBytes(StandardCharsets.UTF_8)));
    try (KeyValueCursor cursor = stored.cursor(ListingKeys.ROWS, range)) {
      for (boolean more = cursor.first(); more; more = cursor.next()) {
        String key = ListingKeys.rowName(cursor.key());
        if (!without.containsKey(key)) {
          return Optional.of(RowType.OBJECTS.decode(key, cursor.value()));
        }
      }
    }
    return Optional.empty();
  }
}
