package org.martlet.containerserver.listing.replica;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.containerserver.listing.ChangedRows;
import org.martlet.containerserver.listing.ListingChange;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.ListingTransaction;
import org.martlet.containerserver.listing.row.AgeEntry;
import org.martlet.containerserver.listing.row.AgeMark;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPlace;
import org.martlet.containerserver.listing.row.RowType;

/// One step of making a container's index by age. It adds some of the rows from before the index
/// was begun. Later changes update the index themselves.
///
/// It reads its rows during the commit, so that none of them can change meanwhile.
///
/// - Outcome: whether the index has all rows.
record AgeIndexing(ListingId id) implements ListingChange<Boolean> {
  /// How many rows one step adds; clients' changes wait for it.
  static final int ROWS = 2_000;

  @Override
  public boolean alone() {
    return true;
  }

  /// Its rows are neighbours, so one thread reads them ahead.
  @Override
  public List<ChangedRows<?>> changedRows() {
    return List.of(new ChangedRows<>(id, List.of(this), all -> this));
  }

  @Override
  public Boolean apply(ListingTransaction transaction) throws KeyValueFault {
    KeyValueReader stored = transaction.stored();
    ListingState state = ListingState.read(stored, id);
    if (!AgeMark.isWanted(state.info())) {
      return true;
    }
    Timestamp changed = state.totals().changed();
    @Nullable AgeMark mark = AgeMark.inForce(stored, id, state.info(), changed);
    if (mark == null) {
      transaction.write(
          batch -> {
            AgeMark.removeIndex(id, batch);
            AgeMark begun = new AgeMark(changed, false, AgeMark.PLACES.getFirst(), "");
            batch.put(ListingKeys.ROWS, ListingKeys.ages(id), begun.encode());
          });
      return false;
    }
    return mark.isWhole() || add(mark, stored, transaction);
  }

  private boolean add(AgeMark mark, KeyValueReader stored, ListingTransaction transaction)
      throws KeyValueFault {
    List<AgeEntry> entries = new ArrayList<>();
    AgeMark next = mark;
    int looked = 0;
    while (!next.isWhole() && looked < ROWS) {
      Step step = walk(stored, next, ROWS - looked, entries);
      looked += step.looked;
      next = step.next;
    }
    AgeMark reached = next;
    transaction.write(
        batch -> {
          entries.forEach(entry -> entry.put(id, batch));
          batch.put(ListingKeys.ROWS, ListingKeys.ages(id), reached.encode());
        });
    return reached.isWhole();
  }

  /// @param looked rows that were looked at
  private record Step(int looked, AgeMark next) {}

  /// Adds the entries of some rows of one place.
  private Step walk(KeyValueReader stored, AgeMark mark, int most, List<AgeEntry> entries)
      throws KeyValueFault {
    RowPlace place = mark.place();
    OlderRows older = new OlderRows(stored, id);
    String after = mark.after();
    byte[] from =
        ListingKeys.row(
            id, place, (after.isEmpty() ? "" : after + '\0').getBytes(StandardCharsets.UTF_8));
    KeyRange range = KeyRange.of(from, KeyRange.successor(ListingKeys.rows(id, place)));
    int looked = 0;
    boolean more;
    try (KeyValueCursor cursor = stored.cursor(ListingKeys.ROWS, range.readOnce())) {
      more = cursor.first();
      while (more && looked < most) {
        String name = ListingKeys.rowName(cursor.key());
        ListingRow row = RowType.OBJECTS.decode(name, cursor.value());
        (place == RowPlace.OLDER ? older.entry(row, after) : AgeEntry.of(name, row, place))
            .ifPresent(entries::add);
        after = name;
        looked++;
        more = cursor.next();
      }
    }
    int following = AgeMark.PLACES.indexOf(place) + 1;
    if (more || following == AgeMark.PLACES.size()) {
      return new Step(looked, new AgeMark(mark.changed(), !more, place, after));
    }
    return new Step(looked, new AgeMark(mark.changed(), false, AgeMark.PLACES.get(following), ""));
  }
}
