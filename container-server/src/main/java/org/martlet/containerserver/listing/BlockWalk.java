package org.martlet.containerserver.listing;

import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Digest;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.BlockEnd;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;

/// Walks a span of a listing along its stored [BlockEnd]s. It reads rows only where no stored
/// digest fits: at both ends of the span, after the last end, and beside ends that are not settled.
///
/// Threads: one; blocks on the device.
final class BlockWalk implements BlockParts, AutoCloseable {
  private final KeyValueReader snapshot;
  private final ListingId id;
  private final String to;
  private final StateHasher hasher;
  private final ScanLimit limit;
  private final KeyValueCursor ends;

  /// The last name of the last part, and the end that is stored there.
  private String at;

  private @Nullable BlockEnd passed;

  /// The next end within the span. Without one, the name is the span's last.
  private String aheadName;

  private @Nullable BlockEnd ahead;

  /// Open while parts are read one after the other, so that the disk can read ahead.
  private @Nullable RowWalk rows;

  private boolean isOnRow;

  /// @param limit counts what is read
  BlockWalk(
      KeyValueReader snapshot, ListingId id, RowSpan span, StateHasher hasher, ScanLimit limit)
      throws KeyValueFault {
    this.snapshot = snapshot;
    this.id = id;
    this.to = RowNames.orPastAll(span.to());
    this.hasher = hasher;
    this.limit = limit;
    this.at = span.after();
    this.aheadName = to;
    this.ends = snapshot.cursor(ListingKeys.DIGESTS, ListingKeys.blockEnds(id));
    try {
      look(ends.seek(ListingKeys.blockEnd(id, at)));
      moveTo(at);
    } catch (KeyValueFault e) {
      ends.close();
      throw e;
    }
  }

  /// The last settled end at or before a name; empty if there is none.
  static String settledUpTo(KeyValueReader snapshot, ListingId id, String name)
      throws KeyValueFault {
    try (KeyValueCursor ends = snapshot.cursor(ListingKeys.DIGESTS, ListingKeys.blockEnds(id))) {
      boolean more = !name.isEmpty() && ends.seekBack(ListingKeys.blockEnd(id, name));
      while (more && !BlockEnd.decode(ends.value()).isSettled()) {
        more = ends.previous();
      }
      return more ? ListingKeys.nameOfBlockEnd(ends.key()) : "";
    }
  }

  private void look(boolean isOnEnd) throws KeyValueFault {
    String name = isOnEnd ? ListingKeys.nameOfBlockEnd(ends.key()) : to;
    boolean isWithin = isOnEnd && RowNames.compare(name, to) <= 0;
    aheadName = isWithin ? name : to;
    ahead = isWithin ? BlockEnd.decode(ends.value()) : null;
    limit.looked();
  }

  private void moveTo(String last) throws KeyValueFault {
    at = last;
    passed = last.equals(aheadName) ? ahead : null;
    if (passed != null) {
      look(ends.next());
    }
  }

  /// The end that is stored at the last name of the last part.
  @Nullable BlockEnd passed() {
    return passed;
  }

  boolean isBeforeUnsettled() {
    return ahead != null && !ahead.isSettled();
  }

  @Override
  public Part next() throws KeyValueFault {
    BlockEnd end = ahead;
    boolean isAtSettled = at.isEmpty() || (passed != null && passed.isSettled());
    if (end == null || !end.isSettled() || !isAtSettled) {
      return read();
    }
    closeRows();
    return arrive(new Part(aheadName, end.edge(), end.digest()));
  }

  /// The next part from its rows, whatever is stored. It also ends at a row that lacks its end.
  Part read() throws KeyValueFault {
    RowWalk walk = rows;
    if (walk == null) {
      walk = RowWalk.once(snapshot, id, new RowSpan(at, RowNames.orEmpty(to)));
      rows = walk;
      isOnRow = walk.next();
    }
    Digest sum = Digest.ZERO;
    while (isOnRow) {
      String name = walk.name();
      if (RowNames.compare(name, aheadName) > 0) {
        break;
      }
      sum = sum.xor(hasher.row(id, name, walk.value()));
      limit.looked();
      isOnRow = walk.next();
      int edge = hasher.edge(id, name);
      if (edge >= BlockEnd.EDGE) {
        return arrive(new Part(name, edge, sum));
      }
    }
    return arrive(new Part(aheadName, 0, sum));
  }

  private Part arrive(Part part) throws KeyValueFault {
    moveTo(part.last());
    return part;
  }

  private void closeRows() {
    if (rows != null) {
      rows.close();
      rows = null;
    }
  }

  @Override
  public void close() {
    closeRows();
    ends.close();
  }
}
