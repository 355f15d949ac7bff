package org.martlet.containerserver.listing.replica;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.lifecycle.ClassOrder;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.ScanLimit;
import org.martlet.containerserver.listing.row.AgeEntry;
import org.martlet.containerserver.listing.row.AgeKind;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPlace;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.VersionKey;

/// Finds rows of a container by their age, in its index by age.
///
/// - Cost: for each day, the rows below the prefix, and one look-up for the day itself.
public final class AgedRows {
  /// How many recent days are always searched.
  private static final int RECENT = 7;

  private static final int AGAIN = 32;

  private AgedRows() {}

  /// Selects a part of the index.
  ///
  /// @param newer how many newer old versions of the same object must exist beside an old version
  /// @param warmerThan only bodies in a storage class from which a transition leads to this one
  public record Part(AgeKind kind, int newer, Optional<String> warmerThan) {
    public static final Part CURRENT = new Part(AgeKind.CURRENT, 0);

    public Part(AgeKind kind, int newer) {
      this(kind, newer, Optional.empty());
    }

    private boolean takesClass(KeyValueReader stored, ListingId id, String row)
        throws KeyValueFault {
      return warmerThan.isEmpty()
          || read(stored, id, kind == AgeKind.OLDER ? RowPlace.OLDER : RowPlace.LISTED, row)
              .filter(listed -> !listed.deleted())
              .map(listed -> ListedForm.parse(listed.etag()).storageClass())
              .filter(
                  present -> present.isEmpty() || ClassOrder.isColder(warmerThan.get(), present))
              .isPresent();
    }

    private boolean takes(OlderRows older, String row) throws KeyValueFault {
      return switch (kind) {
        case CURRENT -> true;
        case OLDER -> older.hasNewer(row, newer);
        case MARKER -> older.isEmpty(VersionKey.name(row));
      };
    }
  }

  /// Selects rows.
  ///
  /// @param from the first day
  /// @param to the last day
  /// @param least bytes
  /// @param most bytes
  /// @param isKnown whether all days were searched before: then only the last days are searched
  ///     again, and one in [#AGAIN] of the others
  /// @param missed the days without a search since the last one, whose turns are made up for
  public record Wanted(
      Part part,
      long from,
      long to,
      String prefix,
      long least,
      long most,
      boolean isKnown,
      long missed) {
    /// The first day to search, beginning with this one.
    private long next(long day) {
      long old = to - RECENT - day;
      long untilTurn = Math.floorMod(to - day, AGAIN) - missed;
      return isKnown ? day + Math.max(0, Math.min(old, untilTurn)) : day;
    }

    private boolean isOfSize(AgeEntry entry) {
      return entry.size() >= least && entry.size() <= most;
    }
  }

  /// Where a page begins.
  ///
  /// @param after the row after which it continues; empty for the first one of the day
  public record Position(long day, String after) {}

  /// @param next empty at the end
  public record Page(List<AgeEntry> entries, Optional<Position> next) {}

  static Page find(KeyValueReader stored, ListingId id, Wanted wanted, Position from, ScanLimit end)
      throws KeyValueFault {
    if (from.day() > wanted.to()) {
      return new Page(List.of(), Optional.empty());
    }
    List<AgeEntry> found = new ArrayList<>();
    AgeKind kind = wanted.part().kind();
    OlderRows older = new OlderRows(stored, id);
    byte[] prefix = wanted.prefix().getBytes(StandardCharsets.UTF_8);
    KeyRange range =
        KeyRange.of(
            start(id, wanted, from), ListingKeys.age(id, kind, wanted.to() + 1, new byte[0]));
    try (KeyValueCursor cursor = stored.cursor(ListingKeys.ROWS, range)) {
      boolean more = cursor.first();
      while (more) {
        AgeEntry entry = AgeEntry.decode(kind, cursor.key(), cursor.value());
        if (wanted.next(entry.day()) > entry.day()) {
          Position next = new Position(wanted.next(entry.day()), "");
          more = cursor.seek(start(id, wanted, next));
          continue;
        }
        if (!entry.row().startsWith(wanted.prefix())) {
          byte[] row = entry.row().getBytes(StandardCharsets.UTF_8);
          boolean isBefore = Arrays.compareUnsigned(row, prefix) < 0;
          long day = isBefore ? entry.day() : entry.day() + 1;
          more = cursor.seek(start(id, wanted, new Position(day, "")));
          continue;
        }
        if (wanted.isOfSize(entry)
            && wanted.part().takesClass(stored, id, entry.row())
            && wanted.part().takes(older, entry.row())) {
          found.add(entry);
          end.found(entry.row().length());
        }
        end.looked();
        if (end.isReached()) {
          return new Page(found, Optional.of(new Position(entry.day(), entry.row())));
        }
        more = cursor.next();
      }
    }
    return new Page(found, Optional.empty());
  }

  /// Whether one row is among those that are wanted.
  ///
  /// @param row an old version, or a delete marker
  static boolean isWanted(KeyValueReader stored, ListingId id, Wanted wanted, String row)
      throws KeyValueFault {
    boolean isOlder = wanted.part().kind() == AgeKind.OLDER;
    RowPlace place = isOlder ? RowPlace.OLDER : RowPlace.GONE;
    ListingRow listed = read(stored, id, place, row).orElse(null);
    if (listed == null) {
      return false;
    }
    return (isOlder ? AgeEntry.older(stored, id, row, listed) : AgeEntry.of(row, listed, place))
            .filter(entry -> entry.day() <= wanted.to() && wanted.isOfSize(entry))
            .isPresent()
        && wanted.part().takes(new OlderRows(stored, id), row);
  }

  private static Optional<ListingRow> read(
      KeyValueReader stored, ListingId id, RowPlace place, String row) throws KeyValueFault {
    byte @Nullable [] value =
        stored.get(
            ListingKeys.ROWS, ListingKeys.row(id, place, row.getBytes(StandardCharsets.UTF_8)));
    return value == null ? Optional.empty() : Optional.of(RowType.OBJECTS.decode(row, value));
  }

  private static byte[] start(ListingId id, Wanted wanted, Position from) {
    String first = from.after().isEmpty() ? wanted.prefix() : from.after() + '\0';
    return ListingKeys.age(
        id, wanted.part().kind(), from.day(), first.getBytes(StandardCharsets.UTF_8));
  }
}
