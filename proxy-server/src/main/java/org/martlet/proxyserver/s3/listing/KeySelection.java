package org.martlet.proxyserver.s3.listing;

import org.martlet.proxyserver.s3.operation.S3Limits;

/// What all listings of a bucket's keys ask for.
///
/// @param prefix empty for none
/// @param delimiter empty for none
/// @param max the most keys of a page
/// @param encodes whether the response has its names percent-encoded
public record KeySelection(String prefix, String delimiter, int max, boolean encodes) {
  /// A larger page than the limit is reduced to it, not refused.
  static KeySelection parse(Parameters given, boolean encodes) {
    int max = Math.min(given.number("max-keys", 0, S3Limits.LISTED_KEYS), S3Limits.LISTED_KEYS);
    return new KeySelection(given.text("prefix"), given.text("delimiter"), max, encodes);
  }

  ListingScope after(String marker) {
    return new ListingScope(prefix, delimiter, marker);
  }
}
