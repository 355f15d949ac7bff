package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;

/// Reads one blob file, whole blocks at a time, each verified.
///
/// - Threads: one at a time; blocks.
public final class BlobReader implements BlockReader {
  private static final int BLOCK = BlockChecksums.BLOCK_BYTES;

  private final DiskFile file;
  private final long id;
  private final long size;
  private final OptionalInt crc32c;
  private @Nullable BlobFooter footer;
  private @Nullable ReadAhead ahead;

  private BlobReader(DiskFile file, long id, long size, OptionalInt crc32c) {
    this.file = file;
    this.id = id;
    this.size = size;
    this.crc32c = crc32c;
  }

  /// @param size the size that the body must have
  /// @param crc32c the checksum that the body must have
  /// @throws NoSuchFileException if there is no such file
  /// @throws MalformedRecord if it is not a blob of this id, size and checksum
  public static BlobReader open(BlobFiles files, long id, long size, int crc32c)
      throws DiskFault, NoSuchFileException, MalformedRecord {
    return open(files, id, size, crc32c, BlobFooter.WINDOW);
  }

  static BlobReader open(BlobFiles files, long id, long size, int crc32c, int window)
      throws DiskFault, NoSuchFileException, MalformedRecord {
    BlobReader reader = openAtFront(files, id, size, crc32c);
    try {
      reader.footer = BlobFooter.open(reader.file, id, size, reader.crc32c, window);
      return reader;
    } catch (DiskFault | MalformedRecord | RuntimeException e) {
      reader.close();
      throw e;
    }
  }

  /// Like [#open], but it reads and checks the footer only after the first blocks.
  public static BlobReader openAtFront(BlobFiles files, long id, long size, int crc32c)
      throws DiskFault, NoSuchFileException {
    return new BlobReader(files.openForRead(id), id, size, OptionalInt.of(crc32c));
  }

  /// Whether the footer of such a body is verified as a whole, so that [#openAlone] may believe it.
  public static boolean vouchesForItself(long size) {
    return size > 0 && BlockChecksums.count(size) <= BlobFooter.WINDOW;
  }

  /// Like [#openAtFront], without the record. The first read finds the checksum.
  public static BlobReader openAlone(BlobFiles files, long id, long size)
      throws DiskFault, NoSuchFileException {
    return new BlobReader(files.openForRead(id), id, size, OptionalInt.empty());
  }

  @Override
  public int crc32c() {
    return footer == null ? crc32c.orElseThrow() : footer.bodyCrc();
  }

  /// Lets it read far ahead in what it is told to [#expect].
  public void readAheadIn(Sweeps sweeps) {
    ahead = new ReadAhead(sweeps, file, size);
  }

  @Override
  public void expect(long from, long to) {
    if (ahead != null) {
      ahead.expect(from, to);
    }
  }

  private BlobFooter footer() throws DiskFault, MalformedRecord {
    if (footer == null) {
      footer = BlobFooter.open(file, id, size, crc32c, BlobFooter.WINDOW);
    }
    return footer;
  }

  public Path path() {
    return file.path();
  }

  /// The checksums of so many blocks.
  public int[] checksums(int first, int count) throws DiskFault, MalformedRecord {
    int[] sums = new int[count];
    for (int i = 0; i < count; i++) {
      sums[i] = footer().entry(first + i);
    }
    return sums;
  }

  @Override
  public int blockLength(int block) {
    return (int) Math.min(BLOCK, size - (long) block * BLOCK);
  }

  @Override
  public void readBlocks(int first, ByteBuffer into) throws DiskFault, MalformedRecord {
    int start = into.position();
    int limit = into.limit();
    long offset = (long) first * BLOCK;
    long rest = size - offset;
    int length = into.remaining() >= rest ? (int) rest : into.remaining() / BLOCK * BLOCK;
    if (ahead != null) {
      ahead.reached(offset);
    }
    into.limit(start + length);
    int read = file.read(into, offset);
    into.limit(limit);
    if (read < length) {
      throw new MalformedRecord("blob is cut short: " + file.path(), null);
    }
    for (int from = 0, block = first; from < length; from += BLOCK, block++) {
      if (!footer().matches(block, into.slice(start + from, Math.min(BLOCK, length - from)))) {
        throw new MalformedRecord("block " + block + " is damaged in " + file.path(), null);
      }
    }
  }

  @Override
  public void close() throws DiskFault {
    file.close();
  }
}
