package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.martlet.common.disk.DiskFault;
import org.martlet.objectserver.state.ObjectKey;

/// Reads records at known places and verifies them.
///
/// Threads: any.
public final class RecordReader {
  private final Volumes volumes;

  public RecordReader(Volumes volumes) {
    this.volumes = volumes;
  }

  /// Reads a record's envelope, without its body.
  ///
  /// @throws MalformedRecord if there is no valid record of this key
  public Envelope readEnvelope(ObjectKey key, RecordLocation at) throws DiskFault, MalformedRecord {
    ByteBuffer head = ByteBuffer.allocate(at.headLength());
    return envelope(readHead(key, at, head), at, head);
  }

  /// Reads only what kind a record is.
  ///
  /// @throws MalformedRecord if there is no valid record of this key
  public RecordKind readKind(ObjectKey key, RecordLocation at) throws DiskFault, MalformedRecord {
    return readHead(key, at, ByteBuffer.allocate(at.headLength())).kind();
  }

  private RecordHeader readHead(ObjectKey key, RecordLocation at, ByteBuffer head)
      throws DiskFault, MalformedRecord {
    try (Volumes.Pin pin = volumes.pin(at.volume())) {
      pin.file().read(head, at.offset());
      return header(key, at, pin, head.flip());
    } catch (NoSuchFileException e) {
      throw new MalformedRecord("volume " + at.volume() + " is missing", e);
    }
  }

  /// Reads a whole record, and verifies every byte of it.
  ///
  /// @param into has the record from position 0 on return; needs room for [RecordLocation#length]
  /// @throws MalformedRecord if there is no valid record of this key
  public WholeRecord readWhole(ObjectKey key, RecordLocation at, ByteBuffer into)
      throws DiskFault, MalformedRecord {
    into.clear().limit(at.length());
    try (Volumes.Pin pin = volumes.pin(at.volume())) {
      pin.file().read(into, at.offset());
      into.flip();
      RecordHeader header = header(key, at, pin, into);
      if (into.remaining() < at.length()) {
        throw new MalformedRecord("record is cut short: " + at, null);
      }
      Envelope envelope = envelope(header, at, into);
      BodyChecksums checksums = verifyBody(header, into, pin.newSeal(), at.offset());
      ByteBuffer body = into.slice(header.headLength(), header.bodyLength());
      int crc = envelope.bodyCrc();
      return new WholeRecord(envelope, body, checksums, crc);
    } catch (NoSuchFileException e) {
      throw new MalformedRecord("volume " + at.volume() + " is missing", e);
    }
  }

  /// Reads a record's envelope, and leaves its body to be read later. A hard disk reads all of it
  /// at once: even a short range needs both ends of the record, and so three seeks.
  ///
  /// @throws MalformedRecord if there is no valid record of this key
  public RecordBlocks openBlocks(ObjectKey key, RecordLocation at, Optional<Sweeps> ofHardDisk)
      throws DiskFault, MalformedRecord {
    Volumes.Pin pin;
    try {
      pin = volumes.pin(at);
    } catch (NoSuchFileException e) {
      throw new MalformedRecord("volume " + at.volume() + " is missing", e);
    }
    try {
      ofHardDisk.ifPresent(sweeps -> sweeps.prefetch(pin.file(), at.offset(), at.length()));
      ByteBuffer head = ByteBuffer.allocate(at.headLength());
      pin.file().read(head, at.offset());
      RecordHeader header = header(key, at, pin, head.flip());
      return new RecordBlocks(pin, at, header, head, envelope(header, at, head));
    } catch (DiskFault | MalformedRecord | RuntimeException e) {
      pin.close();
      throw e;
    }
  }

  /// A verified record.
  ///
  /// @param body the body in the record, as a view of the buffer
  /// @param bodyCrc the checksum of the whole body that the record states
  public record WholeRecord(
      Envelope envelope, ByteBuffer body, BodyChecksums checksums, int bodyCrc) {}

  private static RecordHeader header(
      ObjectKey key, RecordLocation at, Volumes.Pin pin, ByteBuffer head) throws MalformedRecord {
    if (head.remaining() < at.headLength() || at.headLength() < RecordHeader.BYTES) {
      throw new MalformedRecord("record is cut short: " + at, null);
    }
    RecordHeader header = RecordHeader.decode(head, pin.newSeal(), at.offset());
    if (header == null
        || !header.key().equals(key)
        || header.length() != at.length()
        || header.headLength() != at.headLength()) {
      throw new MalformedRecord("no record of " + key + " is at " + at, null);
    }
    return header;
  }

  private static Envelope envelope(RecordHeader header, RecordLocation at, ByteBuffer record)
      throws MalformedRecord {
    ByteBuffer envelope = record.slice(header.bytes(), header.envelopeLength());
    if (!envelopeMatches(header, envelope)) {
      throw new MalformedRecord("envelope is damaged: " + at, null);
    }
    return Envelope.decode(header.key(), envelope);
  }

  static boolean envelopeMatches(RecordHeader header, ByteBuffer envelope) {
    CRC32C crc = new CRC32C();
    crc.update(envelope.duplicate());
    return (int) crc.getValue() == header.envelopeCrc();
  }

  /// Verifies the checksums of body and record, for a record at the buffer's position 0.
  static BodyChecksums verifyBody(RecordHeader header, ByteBuffer record, Seal seal, long offset)
      throws MalformedRecord {
    int tailFrom = header.headLength() + header.bodyLength();
    ByteBuffer tail = record.slice(tailFrom, header.length() - tailFrom);
    BodyChecksums checksums = verifyTail(header, record, tail, seal, offset);
    verifyBlocks(checksums, 0, record.slice(header.headLength(), header.bodyLength()), offset);
    return checksums;
  }

  /// Verifies all that follows a record's body, and returns the checksums in it.
  ///
  /// @param head has the record's header at position 0
  static BodyChecksums verifyTail(
      RecordHeader header, ByteBuffer head, ByteBuffer tail, Seal seal, long offset)
      throws MalformedRecord {
    int tableLength = Integer.BYTES * BlockChecksums.count(header.bodyLength());
    tail.order(ByteOrder.LITTLE_ENDIAN);
    int crc =
        seal.begin(offset)
            .update(head.slice(0, header.bytes()))
            .update(tail.slice(0, tableLength))
            .value();
    if (crc != tail.getInt(tableLength)) {
      throw new MalformedRecord("record checksum is wrong at " + offset, null);
    }
    for (int i = tableLength + Integer.BYTES; i < tail.limit(); i++) {
      if (tail.get(i) != 0) {
        throw new MalformedRecord("padding is not zero at " + offset, null);
      }
    }
    return BodyChecksums.read(tail, header.bodyLength(), 0);
  }

  /// @param blocks from position 0 on
  static void verifyBlocks(BodyChecksums checksums, int first, ByteBuffer blocks, long offset)
      throws MalformedRecord {
    int size = BlockChecksums.BLOCK_BYTES;
    for (int from = 0, block = first; from < blocks.limit(); from += size, block++) {
      if (!checksums.matches(block, blocks.slice(from, Math.min(size, blocks.limit() - from)))) {
        throw new MalformedRecord(
            "block " + block + " is damaged in the record at " + offset, null);
      }
    }
  }
}
