package org.martlet.containerserver.listing.row;

import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.LockableVersion;

/// The reconciler gives the row of a moved object a slightly larger offset than its record has. The
/// row of a later rewrite of that record takes over this clock, or it would lose the merge.
///
/// It applies only to rows from object servers, so the merge between replicas stays a join.
public final class ReconciledRows {
  private ReconciledRows() {}

  /// The form in which to merge a reported row.
  public static ListingRow levelWith(ListingRow listed, ListingRow row) {
    boolean isRewrite =
        listed.data().isAfter(row.data())
            && LockableVersion.isSameWrite(listed.data(), row.data())
            && !listed.deleted()
            && listed.policy() == row.policy()
            && !ListedForm.parse(row.etag()).rank().isEmpty();
    if (!isRewrite) {
      return row;
    }
    return new ListingRow(
        row.name(),
        listed.data(),
        row.contentTypeClock(),
        row.metadata(),
        row.deleted(),
        row.size(),
        row.etag(),
        row.contentType(),
        row.policy(),
        row.version());
  }
}
