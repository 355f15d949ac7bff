package org.martlet.storageservice.attach;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.martlet.remote.ListedVersion;
import org.martlet.storageservice.container.ImportFailure;
import org.martlet.storageservice.container.ListingPart;

/// One request's listing of an attached bucket.
///
/// @param hasHistory whether it lists the versions of a bucket that can have several of a name
/// @param pageSize the most entries that a side is asked for
/// @param isLate whether the request has used up its time
record MergedListing(
    Sides sides,
    boolean hasHistory,
    int pageSize,
    CoveredSpans.OfListing covered,
    BooleanSupplier isLate) {
  /// @param after a version of the marker's name; empty for all of them
  /// @param kept hears of each row that takes more memory
  List<Row> list(ListingPart part, String after, Consumer<Row> kept) throws InterruptedException {
    Deque<Row> rows = new ArrayDeque<>();
    if (part.limit() > 0 && part.reverse()) {
      backward(
          part,
          after,
          row -> {
            rows.addFirst(row);
            if (rows.size() > part.limit()) {
              rows.removeLast();
            } else {
              kept.accept(row);
            }
          });
    } else if (part.limit() > 0) {
      new Merge(
              this,
              part,
              row -> {
                kept.accept(row);
                rows.add(row);
                return rows.size() < part.limit();
              })
          .run(after);
    }
    return List.copyOf(rows);
  }

  /// Sources list only forward, so this goes through all that precedes the marker.
  private void backward(ListingPart part, String before, Consumer<Row> each)
      throws InterruptedException {
    String end = part.marker().isEmpty() || !hasHistory ? part.marker() : part.marker() + '\1';
    var forward =
        new ListingPart(
            pageSize, part.endMarker(), end, part.prefix(), part.delimiter(), part.path(), false);
    String copy =
        hasHistory && !before.isEmpty() ? VersionStart.of(this, part.marker(), before).here() : "";
    new Merge(
            this,
            forward,
            row -> {
              boolean isMarker =
                  row.name().equals(part.marker())
                      && (row.version().isEmpty()
                          || row.version().equals(copy)
                          || (before.isEmpty()
                              ? row.isLatest() && row.version().equals(ListedVersion.NULL)
                              : Row.isMarkerOf(before, row.version())));
              if (!isMarker) {
                each.accept(row);
              }
              return !isMarker;
            })
        .run("");
  }

  void mustBeInTime() {
    if (isLate.getAsBoolean()) {
      throw ImportFailure.delay(
          "The bucket is being imported, and this listing passes too many names at its source. Try again, or use a longer prefix or a smaller limit.");
    }
  }
}
