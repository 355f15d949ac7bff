package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The start of a volume file: the same 512 bytes twice. One of them must be readable.
///
/// - Shape: little-endian; `docs/internals/disk-format.md`, "Volume header".
///
/// @param version 1, or 2 if there may be records that format 1 does not know
/// @param number of this volume, 1 or more; grows
/// @param device the identity of the device that wrote it
/// @param salt random; seeds every checksum of a record
/// @param epoch grows with every start of the device that writes anything
/// @param previous the number of the previous volume; 0 for none
/// @param previousEnd the end of that one, all of which was on stable storage
/// @param createdTicks the time of creation, in ticks of 10 µs
/// @param cutTo compaction has given up the bytes from here on; 0 if it has not
record VolumeHeader(
    int version,
    int number,
    UUID device,
    long salt,
    int epoch,
    int previous,
    long previousEnd,
    long createdTicks,
    long cutTo) {
  static final int COPY_BYTES = 512;
  static final int BYTES = 2 * COPY_BYTES;

  private static final long MAGIC = 0x4c4f_5654_4c54_524dL;

  /// The version of new volumes.
  static final int MAX_VERSION = 2;

  private static final int CRC_OFFSET = COPY_BYTES - Integer.BYTES;

  VolumeHeader withCutTo(long end) {
    return new VolumeHeader(
        version, number, device, salt, epoch, previous, previousEnd, createdTicks, end);
  }

  ByteBuffer encode() {
    ByteBuffer to = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
    to.putLong(MAGIC).putInt(version).putInt(number);
    to.putLong(device.getMostSignificantBits()).putLong(device.getLeastSignificantBits());
    to.putLong(salt).putInt(epoch).putInt(previous).putLong(previousEnd).putLong(createdTicks);
    to.putLong(cutTo);
    to.putInt(CRC_OFFSET, crc(to, 0));
    to.put(COPY_BYTES, to, 0, COPY_BYTES);
    return to.clear();
  }

  private static int crc(ByteBuffer bytes, int from) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(from, CRC_OFFSET));
    return (int) crc.getValue();
  }

  /// @param bytes the first [#BYTES] bytes of a file, or fewer if it is shorter
  /// @return null if neither copy is valid
  static @Nullable VolumeHeader decode(ByteBuffer bytes) throws UnsupportedFormat {
    for (int from = 0; from + COPY_BYTES <= bytes.limit(); from += COPY_BYTES) {
      ByteBuffer copy = bytes.slice(from, COPY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      if (copy.getLong(0) == MAGIC && copy.getInt(CRC_OFFSET) == crc(copy, 0)) {
        return decodeCopy(copy);
      }
    }
    return null;
  }

  private static VolumeHeader decodeCopy(ByteBuffer copy) throws UnsupportedFormat {
    copy.getLong();
    int version = copy.getInt();
    if (version < 1 || version > MAX_VERSION) {
      throw new UnsupportedFormat(
          "volume format " + version + " is not known here, only up to " + MAX_VERSION);
    }
    return new VolumeHeader(
        version,
        copy.getInt(),
        new UUID(copy.getLong(), copy.getLong()),
        copy.getLong(),
        copy.getInt(),
        copy.getInt(),
        copy.getLong(),
        copy.getLong(),
        copy.getLong());
  }
}
