package org.martlet.containerserver.listing;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.RowPlace;

/// Walks all rows of a span, live and deleted, in the order of their names.
///
/// Threads: one; blocks on the device.
public final class RowWalk implements AutoCloseable {
  private final List<Side> sides = new ArrayList<>();
  private @Nullable Side at;

  public RowWalk(KeyValueReader stored, ListingId id, RowSpan span) throws KeyValueFault {
    this(stored, id, place -> ListingKeys.rows(id, place, span));
  }

  private RowWalk(KeyValueReader stored, ListingId id, Function<RowPlace, KeyRange> keys)
      throws KeyValueFault {
    try {
      for (RowPlace place : RowPlace.values()) {
        sides.add(new Side(stored, id, place, keys.apply(place)));
      }
    } catch (KeyValueFault e) {
      close();
      throw e;
    }
  }

  /// A walk that adds nothing to the cache: see [KeyRange#readOnce].
  static RowWalk once(KeyValueReader stored, ListingId id, RowSpan span) throws KeyValueFault {
    return new RowWalk(stored, id, place -> ListingKeys.rows(id, place, span).readOnce());
  }

  /// Moves to the next row; the first call moves to the first row.
  public boolean next() throws KeyValueFault {
    if (at != null) {
      at.step();
    }
    at = null;
    byte @Nullable [] least = null;
    for (Side side : sides) {
      byte @Nullable [] name = side.name;
      if (name != null && (least == null || Arrays.compareUnsigned(name, least) < 0)) {
        at = side;
        least = name;
      }
    }
    return at != null;
  }

  private Side row() {
    if (at == null || at.name == null) {
      throw new IllegalStateException("the walk stands on no row");
    }
    return at;
  }

  public String name() {
    byte @Nullable [] name = row().name;
    return new String(name == null ? new byte[0] : name, StandardCharsets.UTF_8);
  }

  public boolean isLive() {
    return row().place != RowPlace.DELETED;
  }

  public byte[] value() {
    return row().cursor.value();
  }

  @Override
  public void close() {
    sides.forEach(Side::close);
  }

  /// The rows of one place.
  private static final class Side implements AutoCloseable {
    private final RowPlace place;
    private final int prefix;
    private final KeyValueCursor cursor;
    private byte @Nullable [] name;

    Side(KeyValueReader stored, ListingId id, RowPlace place, KeyRange keys) throws KeyValueFault {
      this.place = place;
      this.prefix = ListingKeys.rows(id, place).length;
      this.cursor = stored.cursor(ListingKeys.ROWS, keys);
      name = cursor.first() ? nameAt() : null;
    }

    private byte[] nameAt() {
      byte[] key = cursor.key();
      return Arrays.copyOfRange(key, prefix, key.length);
    }

    void step() throws KeyValueFault {
      name = cursor.next() ? nameAt() : null;
    }

    @Override
    public void close() {
      cursor.close();
    }
  }
}
