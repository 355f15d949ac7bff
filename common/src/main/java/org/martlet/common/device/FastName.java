package org.martlet.common.device;

import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name of a [Database]'s base on a fast drive.
///
/// @param copy random, and new with each move: a copy that was given up is never taken for the
///     present one
public record FastName(UUID device, Database database, long copy) {
  private static final Pattern FORM =
      Pattern.compile(
          "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\\.(index|listings)\\.([0-9a-f]{16})");

  /// Empty for any other name.
  public static Optional<FastName> parse(String name) {
    Matcher parts = FORM.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new FastName(
            UUID.fromString(parts.group(1)),
            Database.valueOf(parts.group(2).toUpperCase(Locale.ROOT)),
            Long.parseUnsignedLong(parts.group(3), 16)));
  }

  /// The name under which a copy is written. It is the same for each attempt, so crashes leave at
  /// most one.
  public String unfinished() {
    return device + "." + database.directoryName() + ".new";
  }

  @Override
  public String toString() {
    return "%s.%s.%016x".formatted(device, database.directoryName(), copy);
  }
}
