package org.martlet.objectserver.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.martlet.common.ownrows.LoggedRow;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueMark;
import org.martlet.objectserver.store.StoreFault;
import org.martlet.objectserver.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the rows that are due on a device, for the listings on the same device.
///
/// - Threads: any platform thread; blocks on the device.
final class DueRows {
  private static final Logger LOG = LoggerFactory.getLogger(DueRows.class);
  private static final int PAGE = 500;

  private DueRows() {}

  /// See [org.martlet.common.ownrows.OwnLogs#replay].
  static boolean replay(DeviceStore store, long from, Consumer<List<LoggedRow>> pages) {
    boolean isWhole = true;
    try {
      List<DueMark> marks = store.dueMarks(Optional.of(DueMark.before(from)), PAGE);
      while (!marks.isEmpty()) {
        List<LoggedRow> rows = new ArrayList<>();
        for (DueMark mark : marks) {
          Optional<StoredObject> found = store.read(mark.key());
          isWhole &= found.isPresent();
          found.ifPresent(object -> rows.add(rowOf(object)));
        }
        pages.accept(rows);
        marks = store.dueMarks(Optional.of(marks.getLast()), PAGE);
      }
      return isWhole;
    } catch (StoreFault e) {
      LOG.warn("the listing updates that are due cannot be read", e);
      return false;
    }
  }

  private static LoggedRow rowOf(StoredObject object) {
    return new LoggedRow(
        ListingRows.container(object.record()),
        ListingRows.row(object.record()),
        object.sequence());
  }
}
