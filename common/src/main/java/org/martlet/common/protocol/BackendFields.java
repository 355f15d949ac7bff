package org.martlet.common.protocol;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.model.Timestamp;

/// Reads single fields of a request to an object server.
///
/// - Errors: [Refused] with 400 for an invalid value.
public final class BackendFields {
  private BackendFields() {}

  /// Whether a field has one of Swift's words for true.
  public static boolean isTrue(Headers request, String name) {
    @Nullable String value = request.get(name);
    return value != null
        && switch (value.strip().toLowerCase(Locale.ROOT)) {
          case "true", "1", "yes", "on", "t", "y" -> true;
          default -> false;
        };
  }

  /// Whether to treat an expired object as if it had not expired.
  public static boolean opensExpired(Headers request) {
    return isTrue(request, BackendHeaders.REPLICATION)
        || isTrue(request, BackendHeaders.OPEN_EXPIRED);
  }

  /// Whether a service wants what a device has, although that lacks a change of the metadata.
  public static boolean opensOutdated(Headers request) {
    return isTrue(request, BackendHeaders.REPLICATION)
        || isTrue(request, BackendHeaders.OPEN_OUTDATED);
  }

  /// The version that a request names.
  public static Optional<VersionId> version(Headers request) {
    @Nullable String value = request.get(BackendHeaders.OBJECT_VERSION);
    try {
      return value == null ? Optional.empty() : Optional.of(VersionId.parse(value.strip()));
    } catch (IllegalArgumentException e) {
      throw invalid(BackendHeaders.OBJECT_VERSION);
    }
  }

  public static Optional<Timestamp> timestamp(Headers request, String name) {
    @Nullable String value = request.get(name);
    return value == null ? Optional.empty() : Optional.of(timestamp(name, value));
  }

  static Timestamp timestamp(String name, String value) {
    try {
      return Timestamp.parse(value.strip());
    } catch (IllegalArgumentException e) {
      throw invalid(name);
    }
  }

  /// An expiry in seconds since the epoch; 0 for an empty value.
  public static long seconds(String name, String value) {
    String digits = value.strip();
    if (digits.isEmpty()) {
      return 0;
    }
    if (!isNumber(digits, 10)) {
      throw new Refused(400, "Non-integer " + name);
    }
    return Long.parseLong(digits);
  }

  /// A number without a sign.
  public static long number(String name, String value, int maxDigits) {
    String digits = value.strip();
    if (digits.isEmpty() || !isNumber(digits, maxDigits)) {
      throw invalid(name);
    }
    return Long.parseLong(digits);
  }

  private static boolean isNumber(String digits, int maxDigits) {
    return digits.length() <= maxDigits && digits.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  /// The refusal of a field's value.
  public static Refused invalid(String name) {
    return new Refused(400, "Invalid " + name + " header");
  }

  /// Reads a field of so many words.
  ///
  /// @throws Refused 400 if it has another number, or the reader refuses one
  static <T> Optional<T> words(
      Headers fields, String name, int count, Function<List<String>, T> reader) {
    @Nullable String text = fields.get(name);
    if (text == null) {
      return Optional.empty();
    }
    List<String> words = List.of(text.split(" ", count + 1));
    if (words.size() != count) {
      throw invalid(name);
    }
    try {
      return Optional.of(reader.apply(words));
    } catch (IllegalArgumentException e) {
      throw invalid(name);
    }
  }
}
