package org.martlet.storageservice.container;

import java.util.Optional;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.QueryString;

/// Selects a part of a listing. Empty texts do not restrict it.
///
/// @param limit the most names
/// @param marker only names after it
/// @param endMarker only names before it
/// @param prefix only names that begin with it
/// @param delimiter names that contain it after the prefix are listed as one row, up to the
///     delimiter
/// @param path only names directly in this folder; the empty one is the top
/// @param reverse from the last to the first
public record ListingPart(
    long limit,
    String marker,
    String endMarker,
    String prefix,
    String delimiter,
    Optional<String> path,
    boolean reverse) {
  public static ListingPart first(long limit) {
    return new ListingPart(limit, "", "", "", "", Optional.empty(), false);
  }

  /// Reads the result of [#query].
  public static ListingPart parse(QueryString query) {
    return new ListingPart(
        Long.parseLong(query.getOr("limit", "0")),
        query.getOr("marker", ""),
        query.getOr("end_marker", ""),
        query.getOr("prefix", ""),
        query.getOr("delimiter", ""),
        Optional.ofNullable(query.get("path")),
        query.get("reverse") != null);
  }

  public ListingPart withLimit(long other) {
    return new ListingPart(other, marker, endMarker, prefix, delimiter, path, reverse);
  }

  public ListingPart after(String other) {
    return new ListingPart(limit, other, endMarker, prefix, delimiter, path, reverse);
  }

  public ListingPart before(String other) {
    return new ListingPart(limit, marker, other, prefix, delimiter, path, reverse);
  }

  public ListingPart withPrefix(String other) {
    return new ListingPart(limit, marker, endMarker, other, delimiter, path, reverse);
  }

  /// The query for a request to servers.
  public String query() {
    StringBuilder out = new StringBuilder("format=json&limit=").append(limit);
    add(out, "marker", marker);
    add(out, "end_marker", endMarker);
    add(out, "prefix", prefix);
    add(out, "delimiter", delimiter);
    path.ifPresent(folder -> out.append("&path=").append(PercentCoding.encode(folder)));
    return reverse ? out.append("&reverse=true").toString() : out.toString();
  }

  private static void add(StringBuilder out, String name, String value) {
    if (!value.isEmpty()) {
      out.append('&').append(name).append('=').append(PercentCoding.encode(value));
    }
  }
}
