package org.martlet.containerserver.listing.row;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueReader;
import org.martlet.common.model.Timestamp;

/// How far a device is with reading all rows of its listings. The first lap gives the rows their
/// [BlockEnd]s, and later laps verify them. A database without this record has no such ends.
///
/// - Shape on disk: version 1; ended; the [RowPosition] after its length, which is 0 between laps.
///
/// @param ended when the last lap ended; zero during the first
/// @param at the last name that this lap has read
public record BlockLap(Timestamp ended, Optional<RowPosition> at) {
  public static final BlockLap FIRST = new BlockLap(Timestamp.ZERO, Optional.of(RowPosition.FIRST));

  private static final int VERSION = 1;

  public static Optional<BlockLap> read(KeyValueReader stored) throws KeyValueFault {
    byte @Nullable [] value = stored.get(ListingKeys.LISTINGS, ListingKeys.blockLap());
    return value == null ? Optional.empty() : Optional.of(decode(value));
  }

  /// The name after which rows may still lack their ends; empty if none do.
  public Optional<RowPosition> builtUpTo() {
    return ended.equals(Timestamp.ZERO) ? at : Optional.empty();
  }

  /// Whether all rows of a listing have their ends.
  public boolean hasBuilt(ListingId id) {
    return builtUpTo().map(position -> position.isPast(id)).orElse(true);
  }

  public byte[] encode() {
    return new RecordWriter()
        .u8(VERSION)
        .timestamp(ended)
        .array(at.map(RowPosition::encode).orElse(new byte[0]))
        .toBytes();
  }

  public static BlockLap decode(byte[] bytes) throws KeyValueFault {
    RecordReader in = new RecordReader(bytes, VERSION);
    Timestamp ended = in.timestamp();
    byte[] at = in.raw(in.smallNumber());
    in.end();
    return new BlockLap(
        ended, at.length == 0 ? Optional.empty() : Optional.of(RowPosition.decode(at, 0)));
  }
}
