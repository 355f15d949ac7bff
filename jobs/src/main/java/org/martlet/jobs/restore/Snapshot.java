package org.martlet.jobs.restore;

import java.util.Optional;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.storageservice.Choice;

/// Finds what one name showed at a time: the version that was written last before it, unless
/// another one was chosen after that. It takes the name's rows in their order, and keeps three at
/// most.
final class Snapshot {

  private final Timestamp time;
  private Optional<RowClocks> unversioned = Optional.empty();
  private Optional<RowClocks> newest = Optional.empty();
  private Optional<RowClocks> chosen = Optional.empty();
  private Optional<Choice> choice = Optional.empty();

  Snapshot(Timestamp time) {
    this.time = time;
  }

  /// @param last the last choice up to the time
  void add(Choice last) {
    choice = Optional.of(last);
    chosen =
        unversioned.filter(
            row -> row.moment().equals(last.version()) && (existed(row) || isLater(row.data())));
  }

  void add(RowClocks row) {
    if (row.version().isNull()) {
      unversioned = Optional.of(row);
    }
    if (!existed(row)) {
      return;
    }
    if (newest.filter(other -> written(other).isAfter(written(row))).isEmpty()) {
      newest = Optional.of(row);
    }
    if (choice.filter(last -> last.version().equals(row.moment())).isPresent()) {
      chosen = Optional.of(row);
    }
  }

  /// Empty if there was no object, or it [#isGone].
  Optional<RowClocks> object() {
    return current().filter(row -> row.kind() == RowClocks.Kind.OBJECT && !isGone());
  }

  /// Whether the version of that time was removed since. A later `null` may have replaced one.
  boolean isGone() {
    return current()
        .map(row -> row.kind() == RowClocks.Kind.TOMBSTONE || isLater(row.data()))
        .orElse(unversioned.filter(row -> isLater(row.data())).isPresent());
  }

  /// The clock of the last write or choice.
  Timestamp since() {
    return Timestamp.max(lastWrite(), choice.map(Choice::at).orElse(Timestamp.ZERO));
  }

  Optional<Choice> choice() {
    return choice;
  }

  private Timestamp lastWrite() {
    return newest.map(Snapshot::written).orElse(Timestamp.ZERO);
  }

  private Optional<RowClocks> current() {
    return chosen.filter(any -> since().isAfter(lastWrite())).or(() -> newest);
  }

  private boolean existed(RowClocks row) {
    return !isLater(written(row))
        && switch (row.kind()) {
          case OBJECT -> true;
          case MARKER -> !isLater(isRulesMarker(row) ? latestOfRule(row.data()) : written(row));
          case TOMBSTONE ->
              !row.version().isNull()
                  && isLater(isMidnight(row.data()) ? latestOfRule(row.data()) : row.data());
          case CHOICE -> false;
        };
  }

  /// A client's marker has an offset, and that of an expiry is on a whole second.
  private static boolean isRulesMarker(RowClocks marker) {
    Timestamp id = marker.moment();
    return isMidnight(written(marker))
        || (id.offset() == 0 && id.ticks() % Timestamp.TICKS_PER_SECOND != 0);
  }

  private static boolean isMidnight(Timestamp clock) {
    return clock.equals(Days.begin(Days.of(clock)));
  }

  /// Lifecycle rules date their work back: see [Days#removal]. In doubt, the object was still
  /// there.
  private static Timestamp latestOfRule(Timestamp clock) {
    return Days.begin(Days.of(clock) + 2);
  }

  private boolean isLater(Timestamp clock) {
    return clock.ticks() > time.ticks();
  }

  private static Timestamp written(RowClocks row) {
    return row.version().isNull() ? row.data() : row.moment();
  }
}
