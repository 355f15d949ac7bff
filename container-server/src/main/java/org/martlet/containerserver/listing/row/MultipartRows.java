package org.martlet.containerserver.listing.row;

import org.martlet.common.protocol.ListingRow;

/// The row of an object from a multipart upload counts with the size of the whole object, because
/// no other row of the account has its parts. Rows that earlier releases have stored have the size
/// of the manifest.
///
/// At equal clocks the larger size wins a merge. So a corrected row replaces the old one on every
/// replica.
public final class MultipartRows {
  /// Only the ETags of such rows have this parameter, and those of links to them, which are empty.
  private static final String MARK = "; s3_etag=";

  private MultipartRows() {}

  /// Whether a row counts fewer bytes than its parts have.
  public static boolean lacksParts(ListingRow row) {
    return row.size() > 0 && row.etag().contains(MARK) && ListedSize.of(row).bytes() > row.size();
  }

  /// The row with the size of the whole object; any other row as it is.
  public static ListingRow withParts(ListingRow row) {
    if (!lacksParts(row)) {
      return row;
    }
    return new ListingRow(
        row.name(),
        row.data(),
        row.contentTypeClock(),
        row.metadata(),
        row.deleted(),
        ListedSize.of(row).bytes(),
        row.etag(),
        row.contentType(),
        row.policy(),
        row.version());
  }
}
