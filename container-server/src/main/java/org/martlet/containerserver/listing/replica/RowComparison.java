package org.martlet.containerserver.listing.replica;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.CurrentVersion;
import org.martlet.containerserver.listing.RowWalk;
import org.martlet.containerserver.listing.ScanLimit;
import org.martlet.containerserver.listing.StateHasher;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.RowType;

/// Lists rows from some parts of a listing's names, in the form for comparisons: live and deleted
/// rows, in the order of their names.
///
/// - Cost: it walks all names of the span and hashes each, because they are not stored by part. It
///   reads only the values of the selected parts.
final class RowComparison<R> {
  private final ListingId id;
  private final RowType<R> type;
  private final StateHasher hasher;
  private final BitSet leaves;
  private final ScanLimit end;
  private final List<RowDigest> found = new ArrayList<>();

  RowComparison(ListingId id, RowType<R> type, StateHasher hasher, BitSet leaves, ScanLimit end) {
    this.id = id;
    this.type = type;
    this.hasher = hasher;
    this.leaves = leaves;
    this.end = end;
  }

  /// A page that begins at the start of the span.
  RowDigest.Page run(KeyValueReader stored, RowSpan span) throws KeyValueFault {
    try (RowWalk walk = new RowWalk(stored, id, span)) {
      while (walk.next()) {
        visit(stored, walk);
        if (end.isReached()) {
          return new RowDigest.Page(found, walk.name());
        }
      }
    }
    return new RowDigest.Page(found, "");
  }

  private void visit(KeyValueReader stored, RowWalk walk) throws KeyValueFault {
    end.looked();
    String name = walk.name();
    if (!leaves.get(hasher.leaf(id, name))) {
      return;
    }
    byte[] value = walk.value();
    R row = type.decode(name, value);
    long ticks = RowType.newest(type, row).ticks();
    boolean isForgettable = !walk.isLive() && !CurrentVersion.isChoiceThatCounts(stored, id, row);
    found.add(new RowDigest(name, isForgettable, ticks, hasher.row(id, name, value).high()));
    end.found(name.length());
  }
}
