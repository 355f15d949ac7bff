package org.martlet.storageservice.container;

import java.io.InputStream;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.martlet.common.protocol.ListedRow;
import org.martlet.common.protocol.ListedRows;
import org.martlet.common.protocol.S3Row;

/// Reads the listing of an account, which is in JSON, as a stream of S3's rows.
final class JsonRows {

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
    long created = secondsRoundedUp(row.created().orElse(""));
    return new S3Row(row.name(), false, row.size(), "", created, "", false, false);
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
}
