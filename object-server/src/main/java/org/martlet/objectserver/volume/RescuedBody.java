package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalInt;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;

/// Reads a body that may be damaged in other places, one block at a time. A block is sound if its
/// own checksum matches, or that of the whole body does.
///
/// - Shape: the checksums of the blocks follow the body, in a log entry as in a blob.
/// - Threads: one at a time; blocks.
final class RescuedBody implements BlockReader {
  private static final int BLOCK = BlockChecksums.BLOCK_BYTES;

  private final DiskFile file;
  private final long start;
  private final long size;
  private final OptionalInt crc32c;
  private final boolean trustsTable;
  private @Nullable Boolean isWhole;

  /// @param file is closed with this
  /// @param trustsTable false if the checksums in the file may be those of another body
  RescuedBody(DiskFile file, long start, long size, OptionalInt crc32c, boolean trustsTable) {
    this.file = file;
    this.start = start;
    this.size = size;
    this.crc32c = crc32c;
    this.trustsTable = trustsTable;
  }

  /// What lies behind the end of the file reads as zeros: copies in quarantine leave those out.
  static ByteBuffer read(DiskFile file, long from, int length) throws DiskFault {
    ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    file.read(bytes, from);
    return bytes.clear();
  }

  @Override
  public int blockLength(int block) {
    return (int) Math.min(BLOCK, size - (long) block * BLOCK);
  }

  @Override
  public int crc32c() {
    return crc32c.orElseThrow();
  }

  @Override
  public void readBlocks(int first, ByteBuffer into) throws DiskFault, MalformedRecord {
    ByteBuffer bytes = block(first);
    CRC32C actual = new CRC32C();
    actual.update(bytes.duplicate());
    int stored = read(file, start + size + (long) first * Integer.BYTES, Integer.BYTES).getInt();
    if (!(trustsTable && stored == (int) actual.getValue()) && !isWhole()) {
      throw new MalformedRecord("block " + first + " is damaged in " + file.path(), null);
    }
    into.put(bytes);
  }

  private ByteBuffer block(int block) throws DiskFault {
    return read(file, start + (long) block * BLOCK, blockLength(block));
  }

  private boolean isWhole() throws DiskFault {
    if (isWhole == null) {
      CRC32C actual = new CRC32C();
      for (int block = 0; block < BlockChecksums.count(size); block++) {
        actual.update(block(block));
      }
      isWhole = crc32c.equals(OptionalInt.of((int) actual.getValue()));
    }
    return isWhole;
  }

  @Override
  public void close() throws DiskFault {
    file.close();
  }
}
