package org.martlet.common.http;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One part of an object: `bytes <first>-<last>/<total>`.
///
/// @param first offset of the first byte
/// @param last offset of the last byte, inclusive
/// @param total bytes of the whole object
public record ContentRange(long first, long last, long total) {
  private static final Pattern FORM = Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/(\\d{1,18})");

  /// Parses the text; empty if it is malformed.
  public static Optional<ContentRange> parse(@Nullable String header) {
    if (header == null) {
      return Optional.empty();
    }
    Matcher match = FORM.matcher(header);
    if (!match.matches()) {
      return Optional.empty();
    }
    ContentRange range =
        new ContentRange(
            Long.parseLong(match.group(1)),
            Long.parseLong(match.group(2)),
            Long.parseLong(match.group(3)));
    return range.first <= range.last && range.last < range.total
        ? Optional.of(range)
        : Optional.empty();
  }

  public long length() {
    return last - first + 1;
  }

  public ContentRange from(long offset) {
    return new ContentRange(first + offset, last, total);
  }

  /// The form in answers.
  @Override
  public String toString() {
    return "bytes " + first + "-" + last + "/" + total;
  }

  /// The form in requests.
  public String request() {
    return "bytes=" + first + "-" + last;
  }
}
