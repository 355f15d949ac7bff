package org.martlet.jobs.imports;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.replication.RowNames;
import org.martlet.remote.ListedVersion;

/// Tells by the listing here whether names have arrived, with one request for a page of them. In
/// doubt, it says no.
///
/// - Threads: one, which asks in the order of the walk.
final class LocalRows {
  private final Sides sides;
  private final int pageSize;
  private final Deque<S3Row> rows = new ArrayDeque<>();
  private @Nullable ObjectPath bucket;
  private boolean hasEnded;

  LocalRows(Sides sides, int pageSize) {
    this.sides = sides;
    this.pageSize = pageSize;
  }

  boolean has(SourceName name) throws InterruptedException {
    skipTo(name);
    if (!name.bucket().equals(bucket) || (!hasEnded && rows.size() < name.versions().size())) {
      bucket = name.bucket();
      rows.clear();
      rows.addAll(sides.rows(bucket, name.previous(), pageSize));
      hasEnded = rows.size() < pageSize;
      skipTo(name);
    }
    Iterator<S3Row> here = rows.iterator();
    return name.isWhole()
        && name.versions().stream()
            .allMatch(version -> here.hasNext() && shows(here.next(), version));
  }

  private void skipTo(SourceName name) {
    while (!rows.isEmpty() && RowNames.compare(rows.element().name(), name.name()) < 0) {
      rows.remove();
    }
  }

  /// A row has whole seconds, which are rounded up for some sources.
  private static boolean shows(S3Row row, ListedVersion version) {
    long later = row.modified() - version.modified().getEpochSecond();
    return row.name().equals(version.name())
        && (later == 0 || later == 1)
        && row.isLatest() == version.latest()
        && row.isDeletion() == version.deleteMarker()
        && row.shownVersion().equals(version.id().orElse(ListedVersion.NULL))
        && (row.isDeletion()
            || (row.bytes() == version.size() && row.etag().equals('"' + version.etag() + '"')));
  }
}
