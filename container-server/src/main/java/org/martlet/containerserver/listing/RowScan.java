package org.martlet.containerserver.listing;

import java.util.List;
import java.util.Optional;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.replication.RowSpan;

/// Runs one query over one listing, page by page. Between two pages, it stores a position, not a
/// cursor: a cursor would keep memory of the database in use for as long as the reader takes.
interface RowScan<R> {
  /// The next entries, at least one; none at the end.
  ///
  /// @param stored the state from which all pages are read
  /// @param bytes the page ends with the entry that makes its stored size reach this
  List<Listed<R>> next(KeyValueReader stored, int bytes) throws KeyValueFault;

  /// The rows on which the result depends, once the scan has ended.
  ///
  /// @param last its last entry, if it has any
  RowSpan span(Optional<Listed<R>> last);

  ListingScan.Position position();

  void goTo(ListingScan.Position before);
}
