package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.state.ObjectKey;

/// The fixed start of a record.
///
/// - Shape: 64 bytes, little-endian except for the hash. Records other than a name's own have 16
///   more bytes with their moment; `docs/internals/disk-format.md`, "Record".
///
/// @param sequence epoch ‖ counter: orders all records of a device
/// @param envelopeLength in bytes
/// @param bodyLength bytes of body in this record; 0 if the body is in another place
/// @param envelopeCrc CRC-32C of the envelope
/// @param syncedTo everything in this volume below this offset was on stable storage before this
///     record was written
/// @param oldestVolume the oldest volume that may have a record of the same key
/// @param clearVolumes of a gone record that was moved: so many volumes just before its own have
///     only gone records of the key
public record RecordHeader(
    RecordKind kind,
    ObjectKey key,
    long sequence,
    int envelopeLength,
    int bodyLength,
    int envelopeCrc,
    long syncedTo,
    int oldestVolume,
    int clearVolumes) {
  /// The size of the header of a name's own record; others have a longer one.
  public static final int BYTES = 64;

  /// The size of the longest header.
  static final int MAX_BYTES = BYTES + 2 * Long.BYTES;

  /// Records begin at multiples of this.
  public static final int ALIGNMENT = 8;

  /// The largest envelope.
  public static final int MAX_ENVELOPE = 1 << 20;

  /// The largest body within a record.
  public static final int MAX_BODY = 4 << 20;

  public static final int MAX_CLEAR_VOLUMES = 0xffff;

  private static final int MAGIC = 0x4352_544d;
  private static final int FLAG_DURABLE = 1;
  private static final int CRC_BYTES = 4;
  private static final int CRC_OFFSET = BYTES - CRC_BYTES;

  /// The size of this header.
  public int bytes() {
    return bytesFor(key);
  }

  static int bytesFor(ObjectKey key) {
    return key.facet() == Facet.OWN ? BYTES : MAX_BYTES;
  }

  /// The size of header and envelope.
  public int headLength() {
    return bytes() + envelopeLength;
  }

  /// The size of the record with everything that belongs to it.
  public int length() {
    int unpadded =
        headLength() + bodyLength + Integer.BYTES * BlockChecksums.count(bodyLength) + CRC_BYTES;
    return Math.ceilDiv(unpadded, ALIGNMENT) * ALIGNMENT;
  }

  public RecordLocation at(int volume, long offset) {
    return new RecordLocation(volume, offset, length(), headLength());
  }

  /// Encodes and seals the header.
  byte[] encode(Seal seal, long offset) {
    byte[] bytes = new byte[bytes()];
    ByteBuffer to = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    to.putInt(MAGIC);
    to.put((byte) kind.code()).put((byte) FLAG_DURABLE).put((byte) key.variant());
    to.put((byte) key.facet().code());
    to.putShort((short) key.policy()).putShort((short) clearVolumes);
    to.putInt(envelopeLength).putLong(sequence);
    key.hash().write(to.order(ByteOrder.BIG_ENDIAN));
    to.order(ByteOrder.LITTLE_ENDIAN);
    to.putInt(bodyLength).putInt(envelopeCrc).putLong(syncedTo).putInt(oldestVolume);
    if (bytes.length > BYTES) {
      Timestamp moment = key.moment();
      to.putLong(BYTES, moment.ticks()).putLong(BYTES + Long.BYTES, moment.offset());
    }
    to.putInt(
        seal.begin(offset)
            .update(bytes, 0, CRC_OFFSET)
            .update(bytes, BYTES, bytes.length - BYTES)
            .value());
    return bytes;
  }

  /// Whether a little-endian buffer has the beginning of a record at this index.
  static boolean mayBeginAt(ByteBuffer bytes, int index) {
    return bytes.getInt(index) == MAGIC;
  }

  /// Reads a header at the buffer's position, without moving it.
  ///
  /// @param from a buffer with at least [#BYTES] remaining bytes, and [#MAX_BYTES] unless the
  ///     record ends before
  /// @return null if there is no valid header of a record at this offset
  static @Nullable RecordHeader decode(ByteBuffer from, Seal seal, long offset) {
    ByteBuffer bytes =
        from.slice(from.position(), Math.min(MAX_BYTES, from.remaining()))
            .order(ByteOrder.LITTLE_ENDIAN);
    if (bytes.getInt(0) != MAGIC) {
      return null;
    }
    int more = bytes.get(7) == 0 ? 0 : MAX_BYTES - BYTES;
    if (bytes.limit() < BYTES + more) {
      return null;
    }
    int crc =
        seal.begin(offset)
            .update(bytes.slice(0, CRC_OFFSET))
            .update(bytes.slice(BYTES, more))
            .value();
    return crc == bytes.getInt(CRC_OFFSET) ? unverified(bytes) : null;
  }

  /// Reads a header in which exactly one bit is wrong; null for all other bytes.
  static @Nullable RecordHeader corrected(ByteBuffer from, Seal seal, long offset) {
    byte[] bytes = new byte[Math.min(MAX_BYTES, from.remaining())];
    from.duplicate().get(bytes);
    RecordHeader header = null;
    for (int bit = 0; bit < bytes.length * Byte.SIZE && header == null; bit++) {
      byte[] tried = bytes.clone();
      tried[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      header = decode(ByteBuffer.wrap(tried), seal, offset);
    }
    return header;
  }

  /// Whether little-endian bytes, which may be damaged, have at least half of a key's hash.
  static boolean resembles(ByteBuffer header, ObjectKey key) {
    ByteBuffer hash = ByteBuffer.wrap(key.hash().bytes()).order(ByteOrder.LITTLE_ENDIAN);
    return header.getLong(24) == hash.getLong(0) || header.getLong(32) == hash.getLong(8);
  }

  static int envelopeCrcIn(ByteBuffer header) {
    return header.getInt(44);
  }

  /// Reads the fields of a little-endian header; null if they are not possible.
  static @Nullable RecordHeader unverified(ByteBuffer bytes) {
    ObjectKey key = key(bytes);
    RecordKind kind = RecordKind.of(bytes.get(4));
    int envelopeLength = bytes.getInt(12);
    int bodyLength = bytes.getInt(40);
    if (kind == null
        || key == null
        || envelopeLength < 0
        || envelopeLength > MAX_ENVELOPE
        || bodyLength < 0
        || bodyLength > MAX_BODY) {
      return null;
    }
    return new RecordHeader(
        kind,
        key,
        bytes.getLong(16),
        envelopeLength,
        bodyLength,
        envelopeCrcIn(bytes),
        bytes.getLong(48),
        bytes.getInt(56),
        Short.toUnsignedInt(bytes.getShort(10)));
  }

  /// Null if this program does not know its facet.
  private static @Nullable ObjectKey key(ByteBuffer header) {
    ObjectHash hash = ObjectHash.read(header.slice(24, ObjectHash.BYTES));
    int policy = Short.toUnsignedInt(header.getShort(8));
    int variant = Byte.toUnsignedInt(header.get(6));
    Facet facet = Facet.of(header.get(7));
    if (facet == Facet.OWN) {
      return new ObjectKey(policy, hash, variant);
    }
    long ticks = facet == null ? -1 : header.getLong(BYTES);
    long offset = facet == null ? -1 : header.getLong(BYTES + Long.BYTES);
    return facet == null || ticks < 0 || ticks > Timestamp.MAX_TICKS || offset < 0
        ? null
        : new ObjectKey(policy, hash, variant, facet, new Timestamp(ticks, offset));
  }
}
