package org.martlet.containerserver.listing.row;

import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Digest;

/// The stored end of a block of neighbouring rows, under the block's last name.
///
/// A change of a row goes into the digest of the first end at or after its name. The exclusive-or
/// of all ends up to a *settled* one is that of all rows up to its name. A new end is not settled:
/// it begins with zero, because the rows before it were not read, and the next end still has their
/// share. So between two settled neighbours, the digest is that of the block's rows.
///
/// - Shape on disk: version 1; settled (1) or not (0); edge; digest (16 bytes).
///
/// @param edge of its name, [#EDGE] or more
public record BlockEnd(boolean isSettled, int edge, Digest digest) {
  /// The least edge of a name that ends a block: blocks have 2,048 rows on average.
  public static final int EDGE = 11;

  private static final int VERSION = 1;

  public BlockEnd plus(Digest delta) {
    return new BlockEnd(isSettled, edge, digest.xor(delta));
  }

  public BlockEnd settled() {
    return new BlockEnd(true, edge, digest);
  }

  public byte[] encode() {
    return new RecordWriter().u8(VERSION).u8(isSettled ? 1 : 0).u8(edge).digest(digest).toBytes();
  }

  public static BlockEnd decode(byte[] bytes) throws KeyValueFault {
    RecordReader in = new RecordReader(bytes, VERSION);
    BlockEnd end = new BlockEnd(in.u8() == 1, in.u8(), in.digest());
    in.end();
    return end;
  }
}
