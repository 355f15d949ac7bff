package org.martlet.jobs.restore;

import com.google.common.collect.Comparators;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.RowClocks;
import org.martlet.common.replication.RowNames;
import org.martlet.storageservice.Choice;
import org.martlet.storageservice.EarlierChoices;
import org.martlet.storageservice.container.ListingPart;

/// Goes through the names of a bucket, and holds one page of rows, however many versions a name
/// has.
///
/// - Threads: one; blocks.
final class NameWalk {

  /// After every clock.
  static final Timestamp NOW = Timestamp.ofTicks(Timestamp.MAX_TICKS);

  private static final int MAX_NAMES = 1000;
  private static final int MAX_REQUESTS = 20;

  private final VersionedBucket bucket;
  private final EarlierChoices choices;
  private final Timestamp time;
  private final Timestamp life;
  private final Deque<RowClocks> rows = new ArrayDeque<>();
  private ListingPart part;
  private String afterVersion = "";
  private boolean isListed;
  private String position;
  private int names;
  private int requests;

  NameWalk(VersionedBucket bucket, EarlierChoices choices, ListingPart part, Timestamp time) {
    this.bucket = bucket;
    this.choices = choices;
    this.part = part;
    this.time = time;
    this.life = bucket.info().life();
    this.position = part.marker();
  }

  /// False at the end, and when it has done enough for one response.
  boolean goesOn() throws InterruptedException {
    return names < MAX_NAMES && requests < MAX_REQUESTS && hasRow();
  }

  /// The marker for a further walk; empty at the end.
  Optional<String> rest() {
    return isListed && rows.isEmpty() ? Optional.empty() : Optional.of(position);
  }

  int names() {
    return names;
  }

  NameState next() throws InterruptedException {
    return take(rows.element().name(), any -> {});
  }

  /// @param name the next one, or one without rows
  NameState take(String name, Consumer<RowClocks> each) throws InterruptedException {
    NameState state = new NameState(name, new Snapshot(time), new Snapshot(NOW));
    while (hasRow() && rows.element().name().equals(name)) {
      RowClocks row = rows.remove();
      each.accept(row);
      if (row.kind() == RowClocks.Kind.CHOICE) {
        Choice last = new Choice(row.data(), row.chosen());
        state.now().add(last);
        (last.at().ticks() <= time.ticks() ? Optional.of(last) : choices.at(name, time))
            .ifPresent(state.then()::add);
      } else if (row.kind() != RowClocks.Kind.TOMBSTONE || row.data().isAfter(life)) {
        state.now().add(row);
        state.then().add(row);
      }
    }
    position = name;
    names++;
    return state;
  }

  /// Leaves out the further names of a folder.
  void skip(String folder) {
    position =
        Comparators.max(
            position, folder + Character.toString(Character.MAX_CODE_POINT), RowNames::compare);
    while (!rows.isEmpty() && RowNames.compare(rows.element().name(), position) <= 0) {
      rows.remove();
    }
    if (rows.isEmpty()) {
      part = part.after(position);
      afterVersion = "";
    }
  }

  private boolean hasRow() throws InterruptedException {
    if (rows.isEmpty() && !isListed) {
      rows.addAll(bucket.rows(part, afterVersion));
      requests++;
      isListed = rows.size() < part.limit();
      if (!isListed) {
        part = part.after(rows.getLast().name());
        afterVersion = rows.getLast().version().toString();
      }
    }
    return !rows.isEmpty();
  }
}
