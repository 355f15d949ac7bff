package org.martlet.jobs.imports;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;
import org.martlet.remote.Source;
import org.martlet.storageservice.copy.Leftover;

/// Tells by the listing here which names may have copies that the source has removed. In doubt, it
/// says yes.
///
/// - Cost: a request for each page of rows.
/// - Threads: one, which asks in the order of the walk.
final class Leftovers {
  private final Sides sides;
  private final Deque<S3Row> rows = new ArrayDeque<>();
  private Position listed = Position.START;
  private boolean hasEnded;

  /// Whether `rows` has only the first of one name's rows.
  private boolean isCut;

  Leftovers(Sides sides) {
    this.sides = sides;
  }

  /// The next one between two neighbours of the source's listing.
  ///
  /// @param next empty at the end of the bucket
  Optional<String> between(Position previous, Optional<String> next) throws InterruptedException {
    if (!previous.bucket().equals(listed.bucket())) {
      listAfter(previous);
    }
    while (hasRowBefore(next)) {
      String name = rows.element().name();
      if (hasOthers(name, Set.of()) && RowNames.compare(name, previous.name()) > 0) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /// The same for a name of the source. Call it when [#between] has no more before it.
  boolean areIn(SourceName name) {
    return hasOthers(
        name.name(),
        name.versions().stream()
            .map(one -> one.id().orElse(ListedVersion.NULL))
            .collect(Collectors.toSet()));
  }

  private boolean hasOthers(String name, Set<String> ids) {
    boolean found = false;
    while (!rows.isEmpty() && rows.element().name().equals(name)) {
      S3Row row = rows.remove();
      found |= isCut || (Leftover.mayBe(row) && !ids.contains(row.shownVersion()));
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

  /// The last name of a full page may go on, so the next page begins with it.
  private void listAfter(Position start) throws InterruptedException {
    rows.clear();
    rows.addAll(sides.rows(ImportStore.path(start.bucket()), start.name(), Source.MAX_PAGE));
    hasEnded = rows.size() < Source.MAX_PAGE;
    String last = hasEnded ? "" : rows.getLast().name();
    isCut = !hasEnded && rows.element().name().equals(last);
    rows.removeIf(row -> !isCut && row.name().equals(last));
    listed = hasEnded ? start : new Position(start.bucket(), rows.getLast().name());
  }
}
