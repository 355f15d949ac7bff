package org.martlet.common.config;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Durations as people write them: `500 ms`, `10 s`, `5 min`, `2 h`, `7 d`, `1h30m`, `2 weeks`.
public final class DurationText {
  private static final Pattern PART =
      Pattern.compile("(\\d{1,12}(?:\\.\\d{1,9})?)\\s*([a-z]+)\\s*");

  private DurationText() {}

  /// Parts below a millisecond are cut off.
  ///
  /// @throws IllegalArgumentException with a message that lists the valid forms
  public static Duration parse(String text) {
    String rest = text.strip();
    Matcher part = PART.matcher(rest);
    BigDecimal millis = BigDecimal.ZERO;
    long larger = Long.MAX_VALUE;
    do {
      long unit = part.lookingAt() ? millisOf(part.group(2)) : 0;
      if (unit == 0 || unit >= larger) {
        throw new IllegalArgumentException(
            "not a duration: \""
                + text
                + "\"; write e.g. \"500 ms\", \"10 s\", \"5 min\", \"1 h 30 min\", \"7 d\" or \"2 w\"");
      }
      larger = unit;
      millis = millis.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
      part.region(part.end(), rest.length());
    } while (part.regionStart() < rest.length());
    BigInteger[] seconds = millis.toBigInteger().divideAndRemainder(BigInteger.valueOf(1000));
    return Duration.ofSeconds(seconds[0].longValueExact()).plusMillis(seconds[1].longValueExact());
  }

  /// 0 for a word that is no unit.
  private static long millisOf(String unit) {
    return switch (unit) {
      case "ms" -> 1;
      case "s", "sec", "second", "seconds" -> 1000;
      case "m", "min", "minute", "minutes" -> 60_000;
      case "h", "hour", "hours" -> 3_600_000;
      case "d", "day", "days" -> 86_400_000;
      case "w", "week", "weeks" -> 604_800_000;
      default -> 0;
    };
  }

  /// Uses the largest unit that is exact. Parts below a millisecond are cut off.
  public static String format(Duration duration) {
    long millis = duration.toMillis();
    if (millis % 1000 != 0) {
      return millis + " ms";
    }
    long seconds = millis / 1000;
    if (seconds % 60 != 0 || seconds == 0) {
      return seconds + " s";
    }
    if (seconds % 3600 != 0) {
      return seconds / 60 + " min";
    }
    return seconds % 86_400 != 0 ? seconds / 3600 + " h" : seconds / 86_400 + " d";
  }
}
