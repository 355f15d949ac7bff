package org.martlet.containerserver.listing;

import com.google.common.primitives.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowType;
import org.martlet.containerserver.listing.row.VersionKey;

/// Runs one query over the live rows of one listing, page by page.
///
/// It skips a whole pseudo-directory with one seek. So the cost depends on the number of returned
/// rows, not on that of stored ones. For a name with versions, it finds the current one.
final class ListingScan<R> implements RowScan<R> {
  private final RowType<R> type;
  private final ListingQuery query;
  private final byte[] head;
  private final byte[] prefix;
  private final byte[] delimiter;
  private final byte[] lowerMarker;
  private Position position;

  /// The position of a scan.
  static final class Position {
    static final Position START = new Position(null, 0, false);
    static final Position END = new Position(null, 0, true);

    private final byte @Nullable [] next;
    private final int found;
    private final boolean ended;

    /// @param next the key of the next row; null at the beginning and at the end
    /// @param found the number of earlier entries
    Position(byte @Nullable [] next, int found, boolean ended) {
      this.next = next;
      this.found = found;
      this.ended = ended;
    }

    byte @Nullable [] next() {
      return next;
    }

    int found() {
      return found;
    }

    boolean ended() {
      return ended;
    }
  }

  ListingScan(ListingId id, RowType<R> type, ListingQuery query) {
    this.type = type;
    this.query = query;
    this.head = ListingKeys.rows(id, true);
    this.prefix = utf8(query.effectivePrefix());
    this.delimiter = utf8(query.effectiveDelimiter());
    this.lowerMarker = utf8(query.lowerMarker());
    this.position = Position.START;
  }

  @Override
  public RowSpan span(Optional<Listed<R>> last) {
    return PageSpan.of(
        query,
        query.effectivePrefix(),
        position.found == query.limit() ? last : Optional.empty(),
        row -> VersionKey.name(type.name(row)));
  }

  @Override
  public Position position() {
    return position;
  }

  @Override
  public void goTo(Position before) {
    position = before;
  }

  @Override
  public List<Listed<R>> next(KeyValueReader stored, int bytes) throws KeyValueFault {
    byte[] lower = lower();
    byte @Nullable [] upper = upper();
    boolean empty = upper != null && Arrays.compareUnsigned(lower, upper) >= 0;
    if (position.ended || query.limit() == 0 || empty) {
      position = new Position(null, position.found, true);
      return List.of();
    }
    Page page = new Page(position.found, bytes);
    try (KeyValueCursor cursor = stored.cursor(ListingKeys.ROWS, KeyRange.of(lower, upper))) {
      boolean more = goOn(cursor);
      while (more && page.found < query.limit() && page.bytesLeft > 0) {
        more = visit(cursor, page);
      }
      more &= page.found < query.limit();
      position = new Position(more ? cursor.key() : null, page.found, !more);
    }
    return page.entries;
  }

  /// The results of one call.
  private final class Page {
    private final List<Listed<R>> entries = new ArrayList<>();
    private int found;
    private long bytesLeft;

    Page(int found, int bytes) {
      this.found = found;
      this.bytesLeft = bytes;
    }

    void add(Listed<R> entry, int storedBytes) {
      entries.add(entry);
      found++;
      bytesLeft -= storedBytes;
    }
  }

  private boolean goOn(KeyValueCursor cursor) throws KeyValueFault {
    byte @Nullable [] next = position.next;
    if (next == null) {
      return query.reverse() ? cursor.last() : cursor.first();
    }
    return query.reverse() ? cursor.seekBack(next) : cursor.seek(next);
  }

  /// The smallest key that may be listed.
  private byte[] lower() {
    byte[] lower = Bytes.concat(head, prefix);
    if (!query.reserved()) {
      lower = max(lower, Bytes.concat(head, new byte[] {1}));
    }
    if (lowerMarker.length > 0) {
      // The smallest key after the marker and its versions: only reserved names have a NUL.
      byte next = (byte) (lowerMarker[0] == 0 ? 0 : 1);
      lower = max(lower, Bytes.concat(head, lowerMarker, new byte[] {next}));
    }
    return lower;
  }

  /// The first key that is not in the range any more.
  private byte @Nullable [] upper() {
    byte @Nullable [] upper = KeyRange.successor(Bytes.concat(head, prefix));
    byte[] marker = utf8(query.upperMarker());
    if (marker.length == 0) {
      return upper;
    }
    byte[] end = Bytes.concat(head, marker);
    return upper == null || Arrays.compareUnsigned(end, upper) < 0 ? end : upper;
  }

  /// Adds the row under the cursor, and moves on.
  private boolean visit(KeyValueCursor cursor, Page page) throws KeyValueFault {
    byte[] key = cursor.key();
    byte[] value = cursor.value();
    R row = type.decode(ListingKeys.rowName(key), value);
    if (query.policy().isPresent() && query.policy().getAsInt() != type.policy(row)) {
      return step(cursor);
    }
    int nameEnd = VersionKey.nameEnd(key, head.length);
    int at = delimiter.length == 0 ? -1 : indexOf(key, nameEnd, head.length + prefix.length);
    int end = at + delimiter.length;
    if (query.path() != null) {
      boolean isDirectoryItself = prefix.length > 0 && nameEnd == head.length + prefix.length;
      boolean isBelow = at >= 0 && nameEnd > end;
      if (isBelow) {
        return skip(cursor, Arrays.copyOf(key, end), true);
      }
      if (!isDirectoryItself) {
        page.add(new Listed.Item<>(row), key.length + value.length);
      }
      return step(cursor);
    }
    if (at < 0) {
      page.add(new Listed.Item<>(row), key.length + value.length);
      return step(cursor);
    }
    byte[] directory = Arrays.copyOf(key, end);
    if (!Arrays.equals(directory, head.length, end, lowerMarker, 0, lowerMarker.length)) {
      page.add(new Listed.Subdirectory<>(ListingKeys.rowName(directory)), directory.length);
    }
    return skip(cursor, directory, false);
  }

  private boolean step(KeyValueCursor cursor) throws KeyValueFault {
    return query.reverse() ? cursor.previous() : cursor.next();
  }

  /// Skips everything in a pseudo-directory. In reverse, the row with the directory's own name
  /// comes last, and may be part of the listing.
  private boolean skip(KeyValueCursor cursor, byte[] directory, boolean keepItsOwn)
      throws KeyValueFault {
    if (!query.reverse()) {
      byte @Nullable [] past = KeyRange.successor(directory);
      return past != null && cursor.seek(past);
    }
    // Its own row may be that of a version.
    if (!cursor.seekBack(Bytes.concat(directory, new byte[] {0, (byte) 0xff}))) {
      return false;
    }
    byte[] key = cursor.key();
    boolean isItsOwn =
        Arrays.equals(key, 0, VersionKey.nameEnd(key, head.length), directory, 0, directory.length);
    return !isItsOwn || keepItsOwn || cursor.previous();
  }

  private int indexOf(byte[] in, int end, int from) {
    for (int at = from; at <= end - delimiter.length; at++) {
      if (Arrays.equals(in, at, at + delimiter.length, delimiter, 0, delimiter.length)) {
        return at;
      }
    }
    return -1;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] max(byte[] a, byte[] b) {
    return Arrays.compareUnsigned(a, b) >= 0 ? a : b;
  }
}
