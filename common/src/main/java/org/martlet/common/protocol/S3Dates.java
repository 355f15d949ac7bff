package org.martlet.common.protocol;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;

/// Times as S3's documents and reports have them.
public final class S3Dates {
  private static final int SECONDS_PER_DAY = 86_400;

  private S3Dates() {}

  /// For example `2026-12-18T01:02:03.000Z`. It has whole seconds like
  /// `Last-Modified`: otherwise programs that compare the two would copy objects again and again.
  public static String format(long epochSecond) {
    // By hand, because a formatter would take a third of a listing's time.
    int second = Math.floorMod(epochSecond, SECONDS_PER_DAY);
    byte[] time = "T00:00:00.000Z".getBytes(StandardCharsets.US_ASCII);
    twoDigits(time, 1, second / 3600);
    twoDigits(time, 4, second / 60 % 60);
    twoDigits(time, 7, second % 60);
    return LocalDate.ofEpochDay(Math.floorDiv(epochSecond, SECONDS_PER_DAY))
        + new String(time, StandardCharsets.US_ASCII);
  }

  private static void twoDigits(byte[] text, int at, int number) {
    text[at] = (byte) ('0' + number / 10);
    text[at + 1] = (byte) ('0' + number % 10);
  }
}
