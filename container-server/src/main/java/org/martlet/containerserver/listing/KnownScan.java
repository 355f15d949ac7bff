package org.martlet.containerserver.listing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.Comparators;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.KnownName;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPlace;
import org.martlet.containerserver.listing.row.RowType;

/// Lists the [KnownName]s of a container, from the marker on.
///
/// - Cost: a step in each [RowPlace] for each entry; with flags, all rows of its name.
final class KnownScan implements RowScan<KnownName> {
  private final ListingId id;
  private final ListingQuery query;
  private final Timestamp life;
  private final boolean withFlags;
  private ListingScan.Position position;

  /// @param query only its limit, marker, prefix and delimiter count
  /// @param life deletions up to this clock belong to an earlier container of this name
  KnownScan(ListingId id, ListingQuery query, Timestamp life, boolean withFlags) {
    this.id = id;
    this.query = query;
    this.life = life;
    this.withFlags = withFlags;
    String start = Comparators.max(query.marker(), query.prefix(), RowNames::compare);
    this.position = new ListingScan.Position(start.getBytes(UTF_8), 0, query.limit() == 0);
  }

  @Override
  public RowSpan span(Optional<Listed<KnownName>> last) {
    return PageSpan.of(
        query,
        query.prefix(),
        position.found() == query.limit() ? last : Optional.empty(),
        KnownName::name);
  }

  @Override
  public ListingScan.Position position() {
    return position;
  }

  @Override
  public void goTo(ListingScan.Position before) {
    position = before;
  }

  @Override
  public List<Listed<KnownName>> next(KeyValueReader stored, int bytes) throws KeyValueFault {
    List<Listed<KnownName>> page = new ArrayList<>();
    List<Rows> places = new ArrayList<>();
    try {
      for (RowPlace place : RowPlace.values()) {
        places.add(new Rows(stored, place));
      }
      long left = Math.max(1, bytes);
      while (!position.ended() && left > 0) {
        for (Rows rows : places) {
          rows.skipTo(requireNonNull(position.next()));
        }
        Optional<String> name =
            places.stream()
                .flatMap(rows -> rows.row.stream())
                .map(ListingRow::name)
                .min(RowNames::compare);
        if (name.isPresent()) {
          page.add(take(name.get(), places));
          left -= 64 + name.get().length();
        } else {
          position = new ListingScan.Position(null, position.found(), true);
        }
      }
    } finally {
      places.forEach(rows -> rows.cursor.close());
    }
    return page;
  }

  private Listed<KnownName> take(String name, List<Rows> places) throws KeyValueFault {
    int at =
        query.delimiter().isEmpty() ? -1 : name.indexOf(query.delimiter(), query.prefix().length());
    String beginning = at < 0 ? name + '\0' : name.substring(0, at + query.delimiter().length());
    int found = position.found() + 1;
    position =
        new ListingScan.Position(
            KeyRange.successor(beginning.getBytes(UTF_8)), found, found == query.limit());
    return at < 0
        ? new Listed.Item<>(withFlags ? flags(name, places) : KnownName.of(name))
        : new Listed.Subdirectory<>(beginning);
  }

  private static KnownName flags(String name, List<Rows> places) throws KeyValueFault {
    boolean settled = false;
    boolean ownNull = false;
    boolean ownVersion = false;
    boolean endedNull = false;
    boolean hasCopy = false;
    for (Rows rows : places) {
      for (;
          rows.row.filter(row -> row.name().equals(name)).isPresent();
          rows.arrive(rows.cursor.next())) {
        ListingRow row = rows.row.orElseThrow();
        boolean isLive = RowType.OBJECTS.isLive(row);
        boolean isOwn = !ForeignClock.is(row.data());
        if (row.version().moment().equals(Timestamp.ZERO)) {
          ownNull = isOwn;
          endedNull = !isLive;
        } else if (row.version().isChoice() || ForeignClock.is(row.version().moment())) {
          settled |= !isLive || isOwn;
          hasCopy = true;
        } else {
          ownVersion |= isLive;
        }
      }
    }
    // A tombstone that was there before the copies has become a delete marker.
    return new KnownName(name, settled || (endedNull && hasCopy), ownNull, ownNull || ownVersion);
  }

  private boolean counts(ListingRow row) {
    return ForeignClock.is(row.data())
        ? !row.version().isChoice()
        : RowType.OBJECTS.isLive(row) || row.data().isAfter(life);
  }

  /// The rows of one place that count.
  private final class Rows {
    private final RowPlace place;
    private final KeyValueCursor cursor;
    private boolean hasBegun;
    private Optional<ListingRow> row = Optional.empty();

    Rows(KeyValueReader stored, RowPlace place) throws KeyValueFault {
      byte[] first = ListingKeys.row(id, place, query.prefix().getBytes(UTF_8));
      this.place = place;
      this.cursor = stored.cursor(ListingKeys.ROWS, KeyRange.of(first, KeyRange.successor(first)));
    }

    void skipTo(byte[] name) throws KeyValueFault {
      byte[] key = ListingKeys.row(id, place, name);
      if (isBefore(key)) {
        arrive(cursor.next());
      }
      if (!hasBegun || isBefore(key)) {
        arrive(cursor.seek(key));
        hasBegun = true;
      }
    }

    private boolean isBefore(byte[] key) {
      return row.isPresent() && Arrays.compareUnsigned(cursor.key(), key) < 0;
    }

    void arrive(boolean isAtRow) throws KeyValueFault {
      row = Optional.empty();
      for (boolean more = isAtRow; more; more = row.isEmpty() && cursor.next()) {
        row =
            Optional.of(RowType.OBJECTS.decode(ListingKeys.rowName(cursor.key()), cursor.value()))
                .filter(KnownScan.this::counts);
      }
    }
  }
}
