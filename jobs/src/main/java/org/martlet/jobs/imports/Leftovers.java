package org.martlet.jobs.imports;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.Source;

/// Finds the copies whose names the source no longer lists. Absence there deletes nothing here, so
/// the operator decides about them.
///
/// - Cost: a request for each page of rows, and one for each object that is only here.
/// - Threads: one, which asks in the order of the walk.
final class Leftovers {
  private final Sides sides;
  private final Throttle throttle;
  private final Deque<S3Row> rows = new ArrayDeque<>();
  private Position listed = Position.START;
  private boolean hasEnded;

  Leftovers(Sides sides, Throttle throttle) {
    this.sides = sides;
    this.throttle = throttle;
  }

  /// Those between two neighbours of the source's listing.
  ///
  /// @param next empty at the end of the bucket
  Tally between(Position previous, Optional<String> next) throws InterruptedException {
    if (!previous.bucket().equals(listed.bucket())) {
      listAfter(previous);
    }
    Tally found = Tally.ZERO;
    while (hasRowBefore(next)) {
      throttle.check();
      S3Row row = rows.remove();
      if (row.isLatest()
          && !row.isDeletion()
          && RowNames.compare(row.name(), previous.name()) > 0
          && sides.isCopy(ImportStore.path(listed.bucket()), row.name())) {
        found =
            found.plus(
                Tally.of(new Finding(Finding.Kind.LEFTOVER, listed.bucket(), row.name(), "", "")));
      }
    }
    return found;
  }

  private boolean hasRowBefore(Optional<String> name) throws InterruptedException {
    if (rows.isEmpty() && !hasEnded) {
      listAfter(listed);
    }
    return !rows.isEmpty()
        && (name.isEmpty() || RowNames.compare(rows.element().name(), name.get()) < 0);
  }

  private void listAfter(Position start) throws InterruptedException {
    rows.clear();
    rows.addAll(sides.rows(ImportStore.path(start.bucket()), start.name(), Source.MAX_PAGE));
    hasEnded = rows.size() < Source.MAX_PAGE;
    listed = hasEnded ? start : new Position(start.bucket(), rows.getLast().name());
  }
}
