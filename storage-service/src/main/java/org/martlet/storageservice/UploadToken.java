package org.martlet.storageservice;

import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.martlet.common.model.Timestamp;

/// The id of an upload, or of an attempt to upload a part. Later ones sort after earlier ones.
///
/// - Shape: 16 hexadecimal digits for the time when it began, in ticks, and 16 random ones, since
///   two proxies may begin at the same time.
///
/// @param text in lower case
public record UploadToken(String text) {
  private static final Pattern FORM = Pattern.compile("[0-9a-f]{32}");
  private static final int DIGITS_OF_TIME = 16;

  static UploadToken next(Timestamp at, RandomGenerator random) {
    return new UploadToken(String.format(Locale.ROOT, "%016x%016x", at.ticks(), random.nextLong()));
  }

  /// Parses a token; empty if the text is not one.
  static Optional<UploadToken> parse(String text) {
    return FORM.matcher(text).matches() && ticks(text) <= Timestamp.MAX_TICKS && ticks(text) >= 0
        ? Optional.of(new UploadToken(text))
        : Optional.empty();
  }

  private static long ticks(String text) {
    return Long.parseUnsignedLong(text.substring(0, DIGITS_OF_TIME), 16);
  }

  /// The time when the upload or attempt began.
  public Timestamp begun() {
    return Timestamp.ofTicks(ticks(text));
  }

  boolean isAfter(UploadToken other) {
    return text.compareTo(other.text) > 0;
  }

  @Override
  public String toString() {
    return text;
  }
}
