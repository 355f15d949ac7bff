package org.martlet.background;

import java.util.Comparator;
import java.util.HashMap;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;

/// What containers list, by the container server's rules: the join of all rows that they were
/// told.
final class FakeRows extends HashMap<ObjectPath, ListingRow> {
  private static final long serialVersionUID = 1L;

  private static final Comparator<ListingRow> BY_DATA =
      Comparator.comparing(ListingRow::data)
          .thenComparing(ListingRow::deleted)
          .thenComparing(row -> row.version().marker())
          .thenComparing(ListingRow::etag)
          .thenComparingLong(ListingRow::size)
          .thenComparingInt(ListingRow::policy);
  private static final Comparator<ListingRow> BY_TYPE =
      Comparator.comparing(ListingRow::contentTypeClock).thenComparing(ListingRow::contentType);

  void tell(ObjectPath path, ListingRow row) {
    merge(path, row, FakeRows::join);
  }

  private static ListingRow join(ListingRow a, ListingRow b) {
    ListingRow data = BY_DATA.compare(a, b) >= 0 ? a : b;
    ListingRow type = BY_TYPE.compare(a, b) >= 0 ? a : b;
    return new ListingRow(
        data.name(),
        data.data(),
        type.contentTypeClock(),
        Timestamp.max(a.metadata(), b.metadata()),
        data.deleted(),
        data.size(),
        data.etag(),
        type.contentType(),
        data.policy(),
        data.version());
  }

  /// What an object server tells of an object.
  static ListingRow of(ObjectPath path, int policy, FakeObject object) {
    String[] called = String.valueOf(path.object()).split("\n", 2);
    Timestamp moment = called.length == 1 ? Timestamp.ZERO : Timestamp.parse(called[1]);
    return new ListingRow(
        called[0],
        object.data,
        object.typed,
        object.metadata,
        object.deleted,
        object.body.length,
        object.etag,
        object.deleted ? "" : object.type,
        policy,
        new ListedVersion(moment, Timestamp.ZERO, object.marker));
  }
}
