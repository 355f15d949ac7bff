package org.martlet.containerserver.listing;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Digest;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingInfo;

/// The digest of a few neighbouring rows, deleted ones included, and of the storage policy by which
/// a page chooses among them.
final class SpanDigest {
  /// A span may have this many rows beyond twice the entries of its page.
  private static final int SPARE_ROWS = 1_000;

  private SpanDigest() {}

  /// Empty if there is no such listing, or if the span has far more rows than the page.
  static Optional<Digest> of(
      KeyValueReader snapshot, ListingId id, RowSpan span, int entries, StateHasher hasher)
      throws KeyValueFault {
    @Nullable ListingInfo info = ListingState.read(snapshot, id).info();
    if (info == null) {
      return Optional.empty();
    }
    Digest sum = new Digest(0, info.policy());
    long left = 2L * entries + SPARE_ROWS;
    try (RowWalk walk = new RowWalk(snapshot, id, span)) {
      while (walk.next()) {
        if (left-- == 0) {
          return Optional.empty();
        }
        sum = sum.xor(hasher.row(id, walk.name(), walk.value()));
      }
    }
    return Optional.of(sum);
  }
}
