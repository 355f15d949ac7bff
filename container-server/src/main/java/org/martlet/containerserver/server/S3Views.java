package org.martlet.containerserver.server;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.S3Row;
import org.martlet.common.protocol.S3Rows;
import org.martlet.containerserver.listing.Listed;
import org.martlet.containerserver.listing.row.ListedSize;
import org.martlet.containerserver.listing.row.VersionRow;

/// What the S3 API shows of stored rows.
final class S3Views {
  private S3Views() {}

  /// A group of [S3Rows].
  static <R> byte[] group(List<Listed<R>> entries, Function<R, S3Row> view) {
    List<S3Row> rows = new ArrayList<>(entries.size());
    for (Listed<R> entry : entries) {
      rows.add(
          switch (entry) {
            case Listed.Item<R> item -> view.apply(item.row());
            case Listed.Subdirectory<R> directory -> S3Row.prefix(directory.name());
          });
    }
    return S3Rows.group(rows);
  }

  static S3Row current(ListingRow row) {
    return object(row, "", false);
  }

  static S3Row version(VersionRow version) {
    ListingRow row = version.row();
    String id = idOf(row);
    return row.deleted()
        ? new S3Row(
            row.name(),
            false,
            0,
            '"' + ListedEtag.OF_NOTHING + '"',
            row.data().secondsRoundedUp(),
            id,
            version.isLatest(),
            true)
        : object(row, id, version.isLatest());
  }

  /// The same with the id that an imported version had at its source.
  static S3Row withForeignId(VersionRow version) {
    return version(version).withForeignId(foreignId(version.row()));
  }

  /// Empty unless the version was imported.
  static String foreignId(ListingRow row) {
    return ForeignClock.is(row.version().moment()) ? ListedForm.parse(row.etag()).foreignId() : "";
  }

  /// The version's name in both APIs.
  static String idOf(ListingRow row) {
    Timestamp moment = row.version().moment();
    return moment.equals(Timestamp.ZERO) ? "null" : moment.internal();
  }

  private static S3Row object(ListingRow row, String version, boolean isLatest) {
    ListedEtag etag = ListedEtag.of(row.etag());
    return new S3Row(
        row.name(),
        false,
        etag.linkedBytes().orElse(ListedSize.of(row).bytes()),
        '"' + etag.inS3() + '"',
        row.metadata().secondsRoundedUp(),
        version,
        isLatest,
        false,
        etag.storageClass(),
        "",
        etag.isLink() || ListedSize.mayBeDynamic(row));
  }
}
