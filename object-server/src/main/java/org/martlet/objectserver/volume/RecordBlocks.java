package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.DiskFault;

/// Reads a long body in a volume piece by piece, so that a slow reader holds no memory. The volume
/// stays open meanwhile, even if compaction removes it.
///
/// The checksums lie behind the body, and are read after the first blocks. So a read of the whole
/// body needs no second seek.
public final class RecordBlocks implements BlockReader {
  private static final int BLOCK = BlockChecksums.BLOCK_BYTES;

  private final Volumes.Pin pin;
  private final RecordLocation at;
  private final RecordHeader header;
  private final ByteBuffer head;
  private final Envelope envelope;
  private @Nullable BodyChecksums checksums;

  /// @param pin is closed with this
  /// @param head the verified bytes of header and envelope
  RecordBlocks(
      Volumes.Pin pin, RecordLocation at, RecordHeader header, ByteBuffer head, Envelope envelope) {
    this.pin = pin;
    this.at = at;
    this.header = header;
    this.head = head;
    this.envelope = envelope;
  }

  /// Of the record that has the body.
  public Envelope envelope() {
    return envelope;
  }

  @Override
  public int crc32c() {
    return envelope.bodyCrc();
  }

  @Override
  public int blockLength(int block) {
    return Math.min(BLOCK, header.bodyLength() - block * BLOCK);
  }

  @Override
  public void readBlocks(int first, ByteBuffer into) throws DiskFault, MalformedRecord {
    int rest = header.bodyLength() - first * BLOCK;
    int length = into.remaining() >= rest ? rest : into.remaining() / BLOCK * BLOCK;
    ByteBuffer blocks = read(into.slice(into.position(), length), first * BLOCK);
    RecordReader.verifyBlocks(checksums(), first, blocks, at.offset());
    into.position(into.position() + length);
  }

  private BodyChecksums checksums() throws DiskFault, MalformedRecord {
    if (checksums == null) {
      int length = header.length() - header.headLength() - header.bodyLength();
      ByteBuffer tail = read(ByteBuffer.allocate(length), header.bodyLength());
      checksums = RecordReader.verifyTail(header, head, tail, pin.newSeal(), at.offset());
    }
    return checksums;
  }

  /// @param from counts from the start of the body
  private ByteBuffer read(ByteBuffer into, int from) throws DiskFault, MalformedRecord {
    pin.file().read(into, at.offset() + header.headLength() + from);
    if (into.hasRemaining()) {
      throw new MalformedRecord("record is cut short: " + at, null);
    }
    return into.flip();
  }

  /// Call this only once.
  @Override
  public void close() {
    pin.close();
  }
}
