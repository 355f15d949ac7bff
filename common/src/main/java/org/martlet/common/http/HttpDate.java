package org.martlet.common.http;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Dates in HTTP header fields, to the second.
public final class HttpDate {
  private static final String DAYS = "MonTueWedThuFriSatSun";
  private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
  private static final int SHORT = 3;

  /// Longer texts are not dates.
  private static final int MAX_LENGTH = 128;

  private static final String WEEKDAY = "(?:[a-z]+(?:, ?| ))?";
  private static final String TIME = "(?<hour>\\d{1,2}):(?<minute>\\d{2})(?::(?<second>\\d{2}))?";
  private static final String ZONE = " ?(?<zone>[a-z]*)(?<offset>[+-]\\d{2}:?\\d{2})?";

  /// The forms that are accepted, without blanks and comments, and in lower case: RFC 9110 §5.6.7
  /// with the variations of clients, C's `asctime`, the default forms of JavaScript and Java, and
  /// ISO 8601.
  private static final List<Pattern> READ =
      List.of(
          Pattern.compile(
              WEEKDAY
                  + "(?<day>\\d{1,2})[ -](?<month>[a-z]{3,9})[ -](?<year>\\d{4}|\\d{2}) "
                  + TIME
                  + ZONE),
          Pattern.compile(
              WEEKDAY
                  + "(?<month>[a-z]{3,9}) (?<day>\\d{1,2}) "
                  + TIME
                  + ZONE
                  + " (?<year>\\d{4})"),
          Pattern.compile(
              WEEKDAY + "(?<month>[a-z]{3,9}) (?<day>\\d{1,2}),? (?<year>\\d{4}) " + TIME + ZONE),
          Pattern.compile(
              "(?<year>\\d{4})-(?<month>\\d{2})-(?<day>\\d{2})[t ]"
                  + TIME
                  + "(?:\\.\\d+)?"
                  + ZONE));

  /// The offsets from UTC in hours, for the names in RFC 5322 §4.3. Other names have more than one
  /// meaning.
  private static final Map<String, Integer> ZONES =
      Map.ofEntries(
          Map.entry("", 0),
          Map.entry("gmt", 0),
          Map.entry("utc", 0),
          Map.entry("ut", 0),
          Map.entry("z", 0),
          Map.entry("edt", -4),
          Map.entry("est", -5),
          Map.entry("cdt", -5),
          Map.entry("cst", -6),
          Map.entry("mdt", -6),
          Map.entry("mst", -7),
          Map.entry("pdt", -7),
          Map.entry("pst", -8));

  private HttpDate() {}

  /// The only form that is written, `Thu, 24 Dec 2026 00:19:17 GMT`. Each answer with an object has
  /// one, and Java's own formatter takes ten times as long.
  public static String format(long epochSecond) {
    LocalDateTime date = LocalDateTime.ofEpochSecond(epochSecond, 0, ZoneOffset.UTC);
    StringBuilder text = new StringBuilder(29);
    text.append(
        DAYS, SHORT * (date.getDayOfWeek().getValue() - 1), SHORT * date.getDayOfWeek().getValue());
    twoDigits(text.append(", "), date.getDayOfMonth());
    text.append(' ')
        .append(MONTHS, SHORT * (date.getMonthValue() - 1), SHORT * date.getMonthValue());
    text.append(' ').append(date.getYear());
    twoDigits(text.append(' '), date.getHour());
    twoDigits(text.append(':'), date.getMinute());
    twoDigits(text.append(':'), date.getSecond());
    return text.append(" GMT").toString();
  }

  private static void twoDigits(StringBuilder text, int number) {
    text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
  }

  /// Seconds since the epoch; empty if the text is not a date.
  ///
  /// The day of the week may be missing or wrong. Years of two digits are 1970 to 2069. Without a
  /// time zone, the date is in UTC.
  public static OptionalLong parse(String text) {
    if (text.length() > MAX_LENGTH) {
      return OptionalLong.empty();
    }
    OptionalLong written = parseWritten(text);
    if (written.isPresent()) {
      return written;
    }
    String plain =
        text.replaceAll("\\([^()]*\\)", " ")
            .replaceAll("\\s+", " ")
            .strip()
            .toLowerCase(Locale.ROOT);
    for (Pattern form : READ) {
      Matcher date = form.matcher(plain);
      if (date.matches()) {
        return seconds(date);
      }
    }
    return OptionalLong.empty();
  }

  /// The form that [#format] writes, without patterns: the proxy checks each date that it sends.
  private static OptionalLong parseWritten(String text) {
    if (text.length() != 29 || !text.endsWith(" GMT")) {
      return OptionalLong.empty();
    }
    try {
      long seconds =
          LocalDateTime.of(
                  Integer.parseInt(text, 12, 16, 10),
                  MONTHS.indexOf(text.substring(8, 11)) / SHORT + 1,
                  Integer.parseInt(text, 5, 7, 10),
                  Integer.parseInt(text, 17, 19, 10),
                  Integer.parseInt(text, 20, 22, 10),
                  Integer.parseInt(text, 23, 25, 10))
              .toEpochSecond(ZoneOffset.UTC);
      return seconds >= 0 && format(seconds).equals(text)
          ? OptionalLong.of(seconds)
          : OptionalLong.empty();
    } catch (NumberFormatException | DateTimeException e) {
      return OptionalLong.empty();
    }
  }

  private static OptionalLong seconds(Matcher date) {
    Integer zone = ZONES.get(date.group("zone"));
    if (zone == null) {
      return OptionalLong.empty();
    }
    try {
      // A leap second counts as the second after 59.
      int second = date.group("second") == null ? 0 : number(date, "second");
      LocalDateTime local =
          LocalDateTime.of(
                  year(date.group("year")),
                  month(date.group("month")),
                  number(date, "day"),
                  number(date, "hour"),
                  number(date, "minute"),
                  second == 60 ? 59 : second)
              .plusSeconds(second == 60 ? 1 : 0);
      ZoneOffset ahead =
          ZoneOffset.ofTotalSeconds(zone * 3600 + offsetSeconds(date.group("offset")));
      return OptionalLong.of(local.toEpochSecond(ahead));
    } catch (DateTimeException e) {
      return OptionalLong.empty();
    }
  }

  private static int number(Matcher date, String group) {
    return Integer.parseInt(date.group(group));
  }

  private static int year(String digits) {
    int year = Integer.parseInt(digits);
    return digits.length() > 2 ? year : year + (year < 70 ? 2000 : 1900);
  }

  private static int month(String name) {
    if (Character.isDigit(name.charAt(0))) {
      return Integer.parseInt(name);
    }
    for (Month month : Month.values()) {
      if (month.name().startsWith(name.toUpperCase(Locale.ROOT))) {
        return month.getValue();
      }
    }
    throw new DateTimeException("no month: " + name);
  }

  private static int offsetSeconds(@Nullable String offset) {
    return offset == null ? 0 : ZoneOffset.of(offset).getTotalSeconds();
  }
}
