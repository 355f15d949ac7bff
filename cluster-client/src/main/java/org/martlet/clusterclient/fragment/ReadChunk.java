package org.martlet.clusterclient.fragment;

import java.util.OptionalInt;
import java.util.zip.CRC32C;
import org.martlet.common.http.Chunk;
import org.martlet.common.model.CrcSum;
import org.martlet.common.protocol.BlockSums;

/// Bytes of a body, from a device or from the decoder.
///
/// @param blockSum their CRC-32C, if they are a whole block that has just matched it
record ReadChunk(Chunk chunk, OptionalInt blockSum) {
  private static final long BLOCK = CrcSum.CRC32C.length(BlockSums.BLOCK_BYTES);

  ReadChunk(Chunk chunk) {
    this(chunk, OptionalInt.empty());
  }

  /// The CRC-32C of earlier bytes and these. It does not read a verified block again.
  long crcAfter(long earlier) {
    long own = blockSum.isPresent() ? Integer.toUnsignedLong(blockSum.getAsInt()) : computed();
    return chunk.size() == BlockSums.BLOCK_BYTES
        ? CrcSum.CRC32C.ofLength(earlier, own, BLOCK)
        : CrcSum.CRC32C.of(earlier, own, chunk.size());
  }

  private long computed() {
    CRC32C crc = new CRC32C();
    crc.update(chunk.bytes());
    return crc.getValue();
  }

  void release() {
    chunk.release();
  }
}
