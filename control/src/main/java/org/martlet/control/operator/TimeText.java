package org.martlet.control.operator;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.config.DurationText;
import org.martlet.common.model.Timestamp;

/// Reads a time as people write it, and in the forms that Martlet prints. A time of day needs its
/// zone; a day alone begins at midnight in UTC.
///
/// - Errors: an [IllegalArgumentException] with a message that lists the valid forms.
public final class TimeText {
  private static final Pattern ISO =
      Pattern.compile("(?i)(\\d{4}-\\d\\d-\\d\\d)(?:[T ]([\\d:.]+) ?(Z|UTC|GMT|[+-][\\d:]+))?");
  private static final Pattern OF_SWIFT = Pattern.compile("\\d{10}\\.\\d{5}");

  /// That of HTTP, and those of the access logs.
  private static final List<DateTimeFormatter> OTHERS =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME,
          DateTimeFormatter.ofPattern("dd/MMM/uuuu:HH:mm:ss Z", Locale.ROOT),
          DateTimeFormatter.ofPattern("dd/MMM/uuuu/HH/mm/ss", Locale.ROOT)
              .withZone(ZoneOffset.UTC));

  private static final String FORMS =
      "a day such as 2030-01-31, or a moment with its zone such as 2030-01-31T12:00:00Z or \"2030-01-31 12:00:00 UTC\"";

  private TimeText() {}

  public static Instant parse(String text) {
    return moment(text)
        .orElseThrow(
            () -> new IllegalArgumentException("not a time: \"" + text + "\"; write " + FORMS));
  }

  /// A time, or how long ago.
  public static Instant before(Instant now, String text) {
    return moment(text)
        .orElseGet(() -> shifted(text.strip().replaceFirst(" ago$", ""), now::minus));
  }

  /// A time, or how long from now.
  public static Instant after(Instant now, String text) {
    return moment(text).orElseGet(() -> shifted(text, now::plus));
  }

  private static Instant shifted(String text, Function<Duration, Instant> shift) {
    try {
      return shift.apply(DurationText.parse(text));
    } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
      throw new IllegalArgumentException(
          "not a time: \""
              + text
              + "\"; write "
              + FORMS
              + "; or a duration in s, min, h, d or w, such as 1h30min",
          e);
    }
  }

  private static Optional<Instant> moment(String given) {
    // The access log and mc put times into brackets.
    String text = given.strip().replaceFirst("^\\[(.*)]$", "$1");
    Matcher iso = ISO.matcher(text);
    if (iso.matches()) {
      return valid(() -> of(iso));
    }
    if (OF_SWIFT.matcher(text).matches()) {
      return Optional.of(Timestamp.parse(text).toInstant());
    }
    return OTHERS.stream()
        .flatMap(
            form ->
                valid(() -> form.withResolverStyle(ResolverStyle.STRICT).parse(text, Instant::from))
                    .stream())
        .findFirst();
  }

  private static Instant of(Matcher iso) {
    LocalDate day = LocalDate.parse(iso.group(1));
    return iso.group(2) == null
        ? day.atStartOfDay(ZoneOffset.UTC).toInstant()
        : day.atTime(LocalTime.parse(iso.group(2)))
            .atZone(ZoneId.of(iso.group(3).toUpperCase(Locale.ROOT)))
            .toInstant();
  }

  private static Optional<Instant> valid(Supplier<Instant> reader) {
    try {
      return Optional.of(reader.get());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
