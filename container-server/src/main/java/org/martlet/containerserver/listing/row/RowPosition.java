package org.martlet.containerserver.listing.row;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.ObjectHash;

/// A name in one of a device's listings.
///
/// - Shape: kind, hash, the name in UTF-8. The order of these bytes is that of the database.
///
/// @param name empty for the beginning of the listing
public record RowPosition(ListingKind kind, ObjectHash hash, String name) {
  /// Before all listings.
  public static final RowPosition FIRST =
      new RowPosition(ListingKind.ACCOUNT, new ObjectHash(0, 0), "");

  private static final int HEAD = 1 + ObjectHash.BYTES;

  public static RowPosition of(ListingId id, String name) {
    return new RowPosition(id.kind(), id.hash(), name);
  }

  public boolean isIn(ListingId id) {
    return kind == id.kind() && hash.equals(id.hash());
  }

  /// Whether it is in a later listing.
  public boolean isPast(ListingId id) {
    return Arrays.compareUnsigned(
            ListingKeys.listing(kind, hash), ListingKeys.listing(id.kind(), id.hash()))
        > 0;
  }

  byte[] encode() {
    byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(HEAD + utf8.length)
        .put(ListingKeys.listing(kind, hash))
        .put(utf8)
        .array();
  }

  /// @param from where it begins; it takes the rest of the bytes
  static RowPosition decode(byte[] bytes, int from) throws KeyValueFault {
    for (ListingKind kind : ListingKind.values()) {
      if (bytes.length >= from + HEAD && bytes[from] == kind.code()) {
        return new RowPosition(
            kind,
            ObjectHash.read(ByteBuffer.wrap(bytes, from + 1, ObjectHash.BYTES)),
            new String(bytes, from + HEAD, bytes.length - from - HEAD, StandardCharsets.UTF_8));
      }
    }
    throw RecordReader.corrupt("a position that is in no listing");
  }
}
