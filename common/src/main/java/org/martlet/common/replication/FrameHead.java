package org.martlet.common.replication;

import java.nio.ByteBuffer;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;

/// The head before each whole record on its way from one device to another.
///
/// - Shape, [#BYTES] bytes, big-endian: `MRF`, u8 version (1); 16 bytes of hash; u64 sequence; u8 1
///   if a listing still needs an update; u32 bytes of the record, u64 bytes of the body or −1, u32
///   CRC-32C of the record. Version 2, for all records except an object's own, has 17 bytes more:
///   the rest of [RecordName]. The record follows, then the body. Only the object server knows the
///   content of the record, which has its own version.
///
/// @param sequence of the record on the device that sends it
/// @param listingDue whether that device has not updated the listing yet
/// @param recordBytes 1 to [#MAX_RECORD_BYTES]
/// @param bodyBytes [#OMITTED] if the body is not sent, 0 for a tombstone or a coded record
/// @param recordCrc CRC-32C of the record's bytes
public record FrameHead(
    RecordName name,
    long sequence,
    boolean listingDue,
    int recordBytes,
    long bodyBytes,
    int recordCrc) {
  public static final int BYTES = 4 + ObjectHash.BYTES + 8 + 1 + 4 + 8 + 4;

  /// Bytes of the longest head.
  public static final int MAX_BYTES = BYTES + RecordName.BYTES - ObjectHash.BYTES;

  /// The largest record: a name with its metadata.
  public static final int MAX_RECORD_BYTES = 1 << 20;

  /// The length of a body that is not sent.
  public static final long OMITTED = -1;

  private static final int MAGIC = 'M' << 24 | 'R' << 16 | 'F' << 8 | 1;
  private static final int NAMED = MAGIC + 1;

  public FrameHead {
    if (recordBytes < 1 || recordBytes > MAX_RECORD_BYTES) {
      throw new IllegalArgumentException("a record of " + recordBytes + " bytes");
    }
    if (bodyBytes < OMITTED) {
      throw new IllegalArgumentException("a body of " + bodyBytes + " bytes");
    }
  }

  /// For an object's own record.
  public FrameHead(
      ObjectHash hash,
      long sequence,
      boolean listingDue,
      int recordBytes,
      long bodyBytes,
      int recordCrc) {
    this(RecordName.of(hash), sequence, listingDue, recordBytes, bodyBytes, recordCrc);
  }

  public ObjectHash hash() {
    return name.hash();
  }

  /// Bytes of this head.
  public int bytes() {
    return name.isOwn() ? BYTES : MAX_BYTES;
  }

  /// The size of a head, of which at least four bytes are in the buffer. Does not change the
  /// buffer.
  public static int bytesOf(ByteBuffer from) {
    return from.getInt(from.position()) == NAMED ? MAX_BYTES : BYTES;
  }

  public void write(ByteBuffer to) {
    to.putInt(name.isOwn() ? MAGIC : NAMED);
    name.hash().write(to);
    to.putLong(sequence).put((byte) (listingDue ? 1 : 0));
    to.putInt(recordBytes).putLong(bodyBytes).putInt(recordCrc);
    if (!name.isOwn()) {
      to.put((byte) name.facet().code());
      to.putLong(name.moment().ticks()).putLong(name.moment().offset());
    }
  }

  /// Reads a head, and advances the buffer.
  ///
  /// @throws IllegalArgumentException with a message for the sender, if this is not a valid head
  public static FrameHead read(ByteBuffer from) {
    if (from.remaining() < BYTES || from.remaining() < bytesOf(from)) {
      throw new IllegalArgumentException("a frame is cut short");
    }
    int magic = from.getInt();
    if (magic != MAGIC && magic != NAMED) {
      throw new IllegalArgumentException("this is no frame of version 1 or 2");
    }
    ObjectHash hash = ObjectHash.read(from);
    long sequence = from.getLong();
    byte due = from.get();
    if (due != 0 && due != 1) {
      throw new IllegalArgumentException("a flag is neither 0 nor 1: " + due);
    }
    int recordBytes = from.getInt();
    long bodyBytes = from.getLong();
    int recordCrc = from.getInt();
    RecordName name = magic == NAMED ? RecordName.readRest(hash, from) : RecordName.of(hash);
    return new FrameHead(name, sequence, due == 1, recordBytes, bodyBytes, recordCrc);
  }

  /// The size of the whole frame in bytes; an omitted body needs none.
  public long frameBytes() {
    return bytes() + (long) recordBytes + Math.max(0, bodyBytes);
  }
}
