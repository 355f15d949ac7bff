package org.martlet.containerserver.server;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Refused;
import org.martlet.containerserver.listing.ListingQuery;

/// The parameters of a request's query. If one is repeated, the last one counts.
final class Query {
  private static final Set<String> TRUE = Set.of("true", "1", "yes", "on", "t", "y");

  private final QueryString values;

  private Query(QueryString values) {
    this.values = values;
  }

  /// @throws Refused 400 if a name or value is not UTF-8
  static Query parse(String raw) {
    QueryString values = QueryString.parse(raw);
    if (!values.malformed().isEmpty()) {
      throw new Refused(400, "Invalid UTF8 in the query");
    }
    return new Query(values);
  }

  @Nullable String get(String name) {
    return values.get(name);
  }

  private String text(String name) {
    return values.getOr(name, "");
  }

  /// The values that Swift treats as true.
  static boolean isTrue(@Nullable String value) {
    return value != null && TRUE.contains(value.toLowerCase(Locale.ROOT));
  }

  /// The query for a listing.
  ///
  /// @param maxLimit the most entries, also the default
  /// @param withPath whether `path` is supported
  /// @throws Refused 412 if the limit is larger
  ListingQuery listing(int maxLimit, boolean withPath, boolean reserved, OptionalInt policy) {
    return new ListingQuery(
        limit(maxLimit),
        text("marker"),
        text("end_marker"),
        text("prefix"),
        text("delimiter"),
        withPath ? values.get("path") : null,
        isTrue(values.get("reverse")),
        reserved,
        policy);
  }

  /// The version after which a page of versions begins; zero for the one that was written without
  /// versioning, empty if there is none.
  ///
  /// @throws Refused 400 if it is invalid
  Optional<Timestamp> versionMarker() {
    String marker = text("version_marker");
    try {
      return marker.isEmpty()
          ? Optional.empty()
          : Optional.of(marker.equals("null") ? Timestamp.ZERO : Timestamp.parse(marker));
    } catch (IllegalArgumentException e) {
      throw new Refused(400, "invalid version_marker param");
    }
  }

  /// Ignores a value that is not a number, as Swift does.
  private int limit(int max) {
    String given = text("limit");
    if (given.isEmpty() || !given.chars().allMatch(c -> c >= '0' && c <= '9')) {
      return max;
    }
    int significant = 0;
    while (significant < given.length() - 1 && given.charAt(significant) == '0') {
      significant++;
    }
    String digits = given.substring(significant);
    if (digits.length() > 9 || Integer.parseInt(digits) > max) {
      throw new Refused(412, "Maximum limit is " + max);
    }
    return Integer.parseInt(digits);
  }
}
