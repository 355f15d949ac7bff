package org.martlet.containerserver.listing;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.Totals;
import org.martlet.containerserver.listing.row.VersionKey;
import org.martlet.containerserver.listing.row.VersionRow;

/// Lists all versions of a container's objects: by name, and the newest of each name first; or in
/// the opposite order.
///
/// A position lies between two keys: a scan goes on with the keys from it upward, a reversed one
/// with those below it.
final class VersionScan implements RowScan<VersionRow> {
  /// Above all keys, which are UTF-8.
  private static final byte[] TOP = {(byte) 0xff};

  private final ListingId id;
  private final ListingQuery query;
  private final byte[] prefix;
  private final byte[] delimiter;
  private final Optional<Timestamp> after;
  private ListingScan.Position position;

  /// @param query must have no path
  /// @param after the version of the marker's name at the end of the previous page. If it is
  ///     empty, the marker stands after the oldest version of its name in either order, as in Swift
  /// @param totals tell at once if the query's policy has no row, which a walk would take long for
  VersionScan(ListingId id, ListingQuery query, Optional<Timestamp> after, Totals totals) {
    this.id = id;
    this.query = query;
    this.prefix = utf8(query.prefix());
    this.delimiter = utf8(query.delimiter());
    this.after = after;
    byte[] start = query.reverse() ? above(prefix) : prefix;
    boolean hasNoRow = query.policy().stream().anyMatch(policy -> totals.of(policy).rows() == 0);
    this.position = new ListingScan.Position(start, 0, query.limit() == 0 || hasNoRow);
  }

  private static byte[] above(byte[] beginning) {
    return Objects.requireNonNullElse(KeyRange.successor(beginning), TOP);
  }

  /// Where a page begins: at a position, but not before the marker.
  private byte[] begin(KeyValueReader stored, byte[] from) throws KeyValueFault {
    if (query.marker().isEmpty()) {
      return from;
    }
    byte[] marker = marker(stored);
    return (Arrays.compareUnsigned(marker, from) < 0) == query.reverse() ? marker : from;
  }

  private byte[] marker(KeyValueReader stored) throws KeyValueFault {
    String name = query.marker();
    byte[] afterAll = utf8(name + '\1');
    if (after.isPresent() && !after.get().equals(Timestamp.ZERO)) {
      return past(utf8(VersionKey.of(name, after.get())));
    }
    VersionWalk.@Nullable Entry own = VersionWalk.unversioned(stored, id, name);
    if (own == null) {
      // The place of `null` has gone with it. To repeat versions is better than to skip them.
      return after.isPresent() && !query.reverse() ? utf8(name) : afterAll;
    }
    // As in a listing of objects, the object of the marker's name is left out.
    boolean isPastOwn = after.isPresent() || (query.reverse() && own.row().isLatest());
    return isPastOwn ? past(own.key()) : afterAll;
  }

  /// The position just after a version, in the order of the scan.
  private byte[] past(byte[] version) {
    return query.reverse() ? version : above(version);
  }

  /// The position just before it.
  private byte[] before(byte[] version) {
    return query.reverse() ? above(version) : version;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public RowSpan span(Optional<Listed<VersionRow>> last) {
    return PageSpan.of(
        query,
        query.prefix(),
        position.found() == query.limit() ? last : Optional.empty(),
        version -> version.row().name());
  }

  @Override
  public ListingScan.Position position() {
    return position;
  }

  @Override
  public void goTo(ListingScan.Position before) {
    position = before;
  }

  @Override
  public List<Listed<VersionRow>> next(KeyValueReader stored, int bytes) throws KeyValueFault {
    byte @Nullable [] from = position.next();
    if (position.ended() || from == null) {
      return List.of();
    }
    List<Listed<VersionRow>> page = new ArrayList<>();
    try (VersionWalk walk = new VersionWalk(stored, id, query, begin(stored, from))) {
      long left = bytes;
      int found = position.found();
      while (walk.isAt() && found < query.limit() && (page.isEmpty() || left > 0)) {
        byte[] key = walk.key();
        if (isPast(key)) {
          break;
        }
        int directory = directoryEnd(key);
        if (directory > 0) {
          String name = new String(key, 0, directory, StandardCharsets.UTF_8);
          if (!name.equals(query.marker())) {
            page.add(new Listed.Subdirectory<>(name));
            found++;
          }
          left -= directory;
          byte[] beginning = Arrays.copyOf(key, directory);
          walk.goTo(query.reverse() ? beginning : above(beginning));
          continue;
        }
        VersionRow row = walk.row();
        if (query.policy().isEmpty() || query.policy().getAsInt() == row.row().policy()) {
          page.add(new Listed.Item<>(row));
          found++;
        }
        left -= key.length + row.row().contentType().length();
        walk.step();
      }
      boolean more = walk.isAt() && found < query.limit() && !isPast(walk.key());
      position = new ListingScan.Position(more ? before(walk.key()) : null, found, !more);
    }
    return page;
  }

  private boolean isPast(byte[] key) {
    boolean isOther =
        key.length < prefix.length
            || !Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    if (isOther || query.endMarker().isEmpty()) {
      return isOther;
    }
    return query.reverse()
        ? Arrays.compareUnsigned(key, utf8(query.endMarker() + '\1')) < 0
        : Arrays.compareUnsigned(key, utf8(query.endMarker())) >= 0;
  }

  /// Where the pseudo-directory of a row ends; 0 if it is in none.
  private int directoryEnd(byte[] key) {
    int end = VersionKey.nameEnd(key, 0);
    for (int at = prefix.length; delimiter.length > 0 && at + delimiter.length <= end; at++) {
      if (Arrays.equals(key, at, at + delimiter.length, delimiter, 0, delimiter.length)) {
        return at + delimiter.length;
      }
    }
    return 0;
  }
}
