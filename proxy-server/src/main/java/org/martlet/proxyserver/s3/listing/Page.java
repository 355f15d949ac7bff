package org.martlet.proxyserver.s3.listing;

import java.util.List;
import java.util.Optional;
import org.martlet.common.protocol.S3Row;

/// The rows of one answer.
///
/// @param rows in their order
/// @param next the row that follows them, if there is one; then they are at least one
record Page(List<S3Row> rows, Optional<S3Row> next) {
  static final Page EMPTY = new Page(List.of(), Optional.empty());

  Page {
    rows = List.copyOf(rows);
  }

  boolean isTruncated() {
    return next.isPresent();
  }

  /// The row after which the next page begins.
  S3Row last() {
    return rows.getLast();
  }
}
