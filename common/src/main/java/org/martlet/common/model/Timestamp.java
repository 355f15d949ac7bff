package org.martlet.common.model;

import java.time.Instant;
import java.util.HexFormat;

/// A moment in Swift's form: ticks of 10 microseconds since the epoch, and an offset. The offset
/// orders changes that the cluster itself makes at the same moment.
///
/// - Shape: `1402464677.04188`, ten digits, a point, five digits; with an offset that is not zero
///   `1402464677.04188_000000000000000a`.
/// - Order: ticks, then offset.
///
/// @param ticks 0 to 999,999,999,999,999
/// @param offset 0 or more
public record Timestamp(long ticks, long offset) implements Comparable<Timestamp> {
  public static final long TICKS_PER_SECOND = 100_000;
  public static final long MAX_TICKS = 999_999_999_999_999L;
  public static final Timestamp ZERO = new Timestamp(0, 0);

  private static final int WHOLE_DIGITS = 10;
  private static final int DECIMALS = 5;

  public Timestamp {
    if (ticks < 0 || ticks > MAX_TICKS) {
      throw new IllegalArgumentException("timestamp is out of range: " + ticks + " ticks");
    }
    if (offset < 0) {
      throw new IllegalArgumentException("timestamp offset is negative: " + offset);
    }
  }

  public static Timestamp ofTicks(long ticks) {
    return new Timestamp(ticks, 0);
  }

  /// The instant, rounded down to whole ticks.
  public static Timestamp of(Instant instant) {
    return ofTicks(
        Math.addExact(
            Math.multiplyExact(instant.getEpochSecond(), TICKS_PER_SECOND),
            instant.getNano() / 10_000));
  }

  /// Parses a header's value: any plain decimal number of seconds (digits beyond the fifth decimal
  /// are rounded half up), with or without an offset.
  ///
  /// @throws IllegalArgumentException if it is not such a number or out of range
  public static Timestamp parse(String text) {
    int underscore = text.indexOf('_');
    String seconds = underscore < 0 ? text : text.substring(0, underscore);
    long offset = underscore < 0 ? 0 : parseOffset(text, text.substring(underscore + 1));
    return new Timestamp(parseTicks(text, seconds), offset);
  }

  private static long parseOffset(String text, String hex) {
    if (hex.isEmpty() || hex.length() > 16) {
      throw invalid(text);
    }
    long offset;
    try {
      offset = HexFormat.fromHexDigitsToLong(hex);
    } catch (IllegalArgumentException e) {
      throw invalid(text);
    }
    if (offset < 0) {
      throw invalid(text);
    }
    return offset;
  }

  private static long parseTicks(String text, String seconds) {
    int length = seconds.length();
    int found = seconds.indexOf('.');
    int point = found < 0 ? length : found;
    int decimals = Math.max(0, length - point - 1);
    if (point + decimals == 0 || point > WHOLE_DIGITS || decimals > 32) {
      throw invalid(text);
    }
    long ticks = 0;
    int last = point + DECIMALS;
    for (int i = 0; i < length || i <= last; i++) {
      int digit = i < length && i != point ? seconds.charAt(i) - '0' : 0;
      if (digit < 0 || digit > 9) {
        throw invalid(text);
      }
      if (i <= last && i != point) {
        ticks = 10 * ticks + digit;
      } else if (i == last + 1 && digit >= 5) {
        ticks++;
      }
    }
    if (ticks > MAX_TICKS) {
      throw invalid(text);
    }
    return ticks;
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException("not a timestamp: " + text);
  }

  /// The next possible moment.
  public Timestamp nextTick() {
    return ofTicks(ticks + 1);
  }

  public boolean isAfter(Timestamp other) {
    return compareTo(other) > 0;
  }

  public static Timestamp max(Timestamp a, Timestamp b) {
    return a.compareTo(b) >= 0 ? a : b;
  }

  public Instant toInstant() {
    return Instant.ofEpochSecond(ticks / TICKS_PER_SECOND, ticks % TICKS_PER_SECOND * 10_000);
  }

  /// Whole seconds, rounded up, as in `Last-Modified`.
  public long secondsRoundedUp() {
    return Math.ceilDiv(ticks, TICKS_PER_SECOND);
  }

  /// The form for clients, without the offset.
  public String normal() {
    char[] text = new char[WHOLE_DIGITS + 1 + DECIMALS];
    text[WHOLE_DIGITS] = '.';
    long rest = ticks;
    for (int i = text.length - 1; i >= 0; i--) {
      if (i != WHOLE_DIGITS) {
        text[i] = (char) ('0' + rest % 10);
        rest /= 10;
      }
    }
    return new String(text);
  }

  /// The form between servers, with the offset if there is one.
  public String internal() {
    return offset == 0 ? normal() : normal() + "_" + HexFormat.of().toHexDigits(offset);
  }

  @Override
  public int compareTo(Timestamp other) {
    int byTicks = Long.compare(ticks, other.ticks);
    return byTicks != 0 ? byTicks : Long.compare(offset, other.offset);
  }

  @Override
  public String toString() {
    return internal();
  }
}
