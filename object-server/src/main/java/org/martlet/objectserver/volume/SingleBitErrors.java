package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/// Finds one flipped bit in a log entry. Up to 256 MiB, each single bit changes a CRC-32C in a way
/// of its own, and no two bits change it as one does.
///
/// Wider damage passes for one bit with a chance of the number of bits in 2³². That is too much for
/// a block of a body, so only headers and envelopes are corrected.
///
/// - Source: `docs/adr/0087-damaged-log-entries.md`.
final class SingleBitErrors {
  private static final int REFLECTED_POLYNOMIAL = 0x82f6_3b78;
  private static final int SECTOR = 512;

  private SingleBitErrors() {}

  /// A copy of the bytes as they were written; empty if more than one bit is wrong in them and in
  /// their checksum.
  static Optional<ByteBuffer> corrected(ByteBuffer bytes, int checksum) {
    byte[] copy = new byte[bytes.remaining()];
    bytes.duplicate().get(copy);
    CRC32C actual = new CRC32C();
    actual.update(copy);
    int syndrome = (int) actual.getValue() ^ checksum;
    OptionalInt wrong = wrongBit(syndrome, copy.length);
    wrong.ifPresent(bit -> copy[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE)));
    return wrong.isPresent() || Integer.bitCount(syndrome) <= 1
        ? Optional.of(ByteBuffer.wrap(copy))
        : Optional.empty();
  }

  /// @param syndrome the XOR of the computed and the stored checksum
  private static OptionalInt wrongBit(int syndrome, int length) {
    int effect = 1;
    for (int bit = length * Byte.SIZE - 1; bit >= 0 && syndrome != 0; bit--) {
      effect = (effect >>> 1) ^ ((effect & 1) * REFLECTED_POLYNOMIAL);
      if (effect == syndrome) {
        return OptionalInt.of(bit);
      }
    }
    return OptionalInt.empty();
  }

  /// Whether single bits explain all that is wrong with an entry. Then it was written whole, since
  /// a power cut spoils sectors.
  ///
  /// @param entry begins at position 0
  static boolean explain(RecordHeader header, ByteBuffer entry, Seal seal, long offset) {
    int blocks = BlockChecksums.count(header.bodyLength());
    int tableAt = header.headLength() + header.bodyLength();
    ByteBuffer tail = entry.slice(tableAt, header.length() - tableAt);
    tail.order(ByteOrder.LITTLE_ENDIAN);
    ByteBuffer table = tail.slice(0, blocks * Integer.BYTES);
    ByteBuffer written = ByteBuffer.wrap(header.encode(seal, offset));
    int syndrome =
        seal.begin(offset).update(written).update(table).value() ^ tail.getInt(table.limit());
    // A lost sector that has only the last byte of the checksum may differ in one bit, too.
    boolean endsInNewSector = (offset + header.length() - RecordHeader.ALIGNMENT) % SECTOR == 0;
    boolean isExplained =
        (Integer.bitCount(syndrome) <= (endsInNewSector ? 0 : 1)
                || wrongBit(syndrome, table.limit()).isPresent())
            && corrected(entry.slice(header.bytes(), header.envelopeLength()), header.envelopeCrc())
                .isPresent();
    for (int block = 0; block < blocks && isExplained; block++) {
      int from = header.headLength() + block * BlockChecksums.BLOCK_BYTES;
      ByteBuffer bytes = entry.slice(from, Math.min(BlockChecksums.BLOCK_BYTES, tableAt - from));
      isExplained =
          corrected(bytes, tail.getInt(block * Integer.BYTES))
              .filter(sound -> sound.equals(bytes) || !hasEmptySector(bytes))
              .isPresent();
    }
    return isExplained;
  }

  private static boolean hasEmptySector(ByteBuffer bytes) {
    int zeros = 0;
    for (int i = 0; i < bytes.limit() && zeros < SECTOR; i++) {
      zeros = bytes.get(i) == 0 ? zeros + 1 : 0;
    }
    return zeros == SECTOR;
  }
}
