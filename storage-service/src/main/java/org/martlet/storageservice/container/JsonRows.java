package org.martlet.storageservice.container;

import java.io.InputStream;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.martlet.common.http.Conditions;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.S3Etags;
import org.martlet.common.protocol.S3Row;

/// Reads a listing in JSON as a stream: that of an account, or of a container on a server of an
/// earlier release.
final class JsonRows {
  private static final String DELETION = "application/x-deleted;swift_versions_deleted=1";

  private JsonRows() {}

  /// @throws tools.jackson.core.JacksonException if it is no listing or breaks off; or a
  ///     `DateTimeException` for an invalid time
  static void read(InputStream listing, Consumer<S3Row> rows) {
    try (ListedRows all = new ListedRows(listing)) {
      while (all.hasNext()) {
        ListedRow row = all.next();
        rows.accept(row.isPrefix() ? S3Row.prefix(row.name()) : shown(row));
      }
    }
  }

  private static S3Row shown(ListedRow row) {
    return new S3Row(
        row.name(),
        false,
        row.symlinkBytes().orElse(row.size()),
        etag(row),
        secondsRoundedUp(row.created().orElse(row.lastModified().orElse(""))),
        row.versionId().orElse(""),
        row.isLatest().orElse(false),
        row.versionId().isPresent() && row.type().equals(DELETION));
  }

  /// By the places of its digits: `LocalDateTime.parse` would take most of a row's time.
  ///
  /// @param listed `2026-12-18T01:02:02.054580`, in UTC
  private static long secondsRoundedUp(String listed) {
    try {
      IntUnaryOperator two = at -> Integer.parseInt(listed, at, at + 2, 10);
      LocalDate day =
          LocalDate.of(Integer.parseInt(listed, 0, 4, 10), two.applyAsInt(5), two.applyAsInt(8));
      LocalTime time = LocalTime.of(two.applyAsInt(11), two.applyAsInt(14), two.applyAsInt(17));
      boolean isLater = listed.length() > 19 && Long.parseLong(listed, 20, listed.length(), 10) > 0;
      return day.toEpochSecond(time, ZoneOffset.UTC) + (isLater ? 1 : 0);
    } catch (IndexOutOfBoundsException | NumberFormatException e) {
      throw new DateTimeException("a row has no time", e);
    }
  }

  /// The ETag that a GET of the object would show: a large object has its own, and a link shows its
  /// target's, if the row names it.
  private static String etag(ListedRow row) {
    String large = bare(row.s3Etag().or(row::sloEtag));
    boolean isLink = row.isLink() && !row.versionSymlink().orElse(false);
    return '"' + S3Etags.of(bare(row.hash()), large, bare(row.symlinkEtag()), isLink) + '"';
  }

  private static String bare(Optional<String> listed) {
    String etag = listed.orElse("");
    int end = etag.indexOf(';');
    return Conditions.unquoted(end < 0 ? etag : etag.substring(0, end));
  }
}
