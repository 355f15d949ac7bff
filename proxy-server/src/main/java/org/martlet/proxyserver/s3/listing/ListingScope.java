package org.martlet.proxyserver.s3.listing;

import java.util.Optional;
import org.martlet.proxyserver.s3.error.ErrorCode;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.container.ListingPart;

/// Translates the range of names that an S3 listing asks for into a request to servers.
///
/// Servers list names with a common prefix as one row, and skip them all if the marker is that
/// prefix. So the page after such a row begins behind all these names. A marker that only begins
/// with the prefix has the same effect here.
///
/// No client's name contains a NUL. Parameters with one are not sent to servers, which use it in
/// internal names.
final class ListingScope {
  /// The longest query that fits into the first line of a request to a server, with room for the
  /// path.
  private static final int MAX_QUERY = 6400;

  private final String prefix;
  private final String delimiter;
  private final String marker;
  private final boolean isMarkerKept;

  /// @param prefix empty for none
  /// @param delimiter empty for none
  /// @param marker only names after it; empty for all
  /// @throws S3Exception if together they are longer than names can be
  ListingScope(String prefix, String delimiter, String marker) {
    this.prefix = prefix;
    this.delimiter = delimiter.indexOf('\0') < 0 ? delimiter : "";
    String least = marker.indexOf('\0') < 0 ? marker : marker.substring(0, marker.indexOf('\0'));
    this.marker = alike(least).orElse(least);
    this.isMarkerKept = this.marker.equals(marker);
    if (part(0, this.marker).query().length() > MAX_QUERY) {
      throw new S3Exception(
          ErrorCode.KEY_TOO_LONG, "Prefix, delimiter and marker are too long: no key is.");
    }
  }

  /// The common prefix under which the listing shows a name, if any.
  private Optional<String> alike(String name) {
    int at =
        delimiter.isEmpty() || !name.startsWith(prefix)
            ? -1
            : name.indexOf(delimiter, prefix.length());
    return at < 0 ? Optional.empty() : Optional.of(name.substring(0, at + delimiter.length()));
  }

  /// Whether no name can match.
  boolean isEmpty() {
    return prefix.indexOf('\0') >= 0;
  }

  String marker() {
    return marker;
  }

  /// Whether the marker is still the client's own, so that a version of it has a meaning.
  boolean isMarkerKept() {
    return isMarkerKept;
  }

  ListingPart part(int limit, String after) {
    String begin = isEmpty() ? "" : prefix;
    return new ListingPart(limit, after, "", begin, delimiter, Optional.empty(), false);
  }
}
