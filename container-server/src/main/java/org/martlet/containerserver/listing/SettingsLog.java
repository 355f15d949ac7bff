package org.martlet.containerserver.listing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.martlet.containerserver.listing.row.ListingInfo;

/// A file with the own states of a device's listings, in the order of their changes. Its header
/// tells how far the file and the database have come, so a loss at the end of either shows.
///
/// - Shape: `docs/internals/disk-format.md`, "The copy of the settings".
/// - Threads: one at a time; blocks on the device.
public record SettingsLog(Disk disk, Path path) {
  static final int HEADER_BYTES = 48;
  private static final int MAGIC = 'M' << 24 | 'S' << 16 | 'L' << 8 | '1';
  private static final int MAX_STATE_BYTES = 16 << 20;
  private static final int FRAME_BYTES = Integer.BYTES + 1 + Integer.BYTES;

  /// @param isDropped whether the device has let go of the listing
  public record Entry(ListingInfo info, boolean isDropped) {}

  /// @param length of the file; an entry behind it may be torn
  /// @param sequence that the database has synced
  record Header(long length, long sequence, ManifestSeal manifest) {}

  public interface Visitor {
    void visit(long position, Entry entry) throws IOException;
  }

  /// Empty if it is missing or damaged.
  Optional<Header> header() throws IOException {
    try (DiskFile file = disk.openForRead(path)) {
      return checked(file, 0, HEADER_BYTES)
          .filter(in -> in.getInt() == MAGIC)
          .map(
              in ->
                  new Header(
                      in.getLong(),
                      in.getLong(),
                      new ManifestSeal(in.getLong(), in.getLong(), in.getLong())));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /// Visits the entries up to the first damage.
  ///
  /// @return whether these are all
  @CanIgnoreReturnValue
  public boolean read(Visitor visitor) throws IOException {
    long position = HEADER_BYTES;
    try (DiskFile file = disk.openForRead(path)) {
      for (var frame = frame(file, position); frame.isPresent(); frame = frame(file, position)) {
        ByteBuffer in = frame.get();
        byte[] state = new byte[in.getInt()];
        boolean isDropped = in.get() != 0;
        in.get(state);
        visitor.visit(position, new Entry(ListingInfo.decode(state), isDropped));
        position += in.limit();
      }
    } catch (NoSuchFileException e) {
      return false;
    }
    return position >= header().map(Header::length).orElse(Long.MAX_VALUE);
  }

  private static Optional<ByteBuffer> frame(DiskFile file, long position) throws IOException {
    ByteBuffer start = ByteBuffer.allocate(Integer.BYTES);
    file.read(start, position);
    int size = start.getInt(0);
    return size <= 0 || size > MAX_STATE_BYTES
        ? Optional.empty()
        : checked(file, position, size + FRAME_BYTES);
  }

  private static Optional<ByteBuffer> checked(DiskFile file, long position, int length)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    return file.read(bytes, position) == length
            && bytes.getInt(length - Integer.BYTES) == crc(bytes)
        ? Optional.of(bytes.flip())
        : Optional.empty();
  }

  /// Of all but the last four bytes.
  private static int crc(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, bytes.capacity() - Integer.BYTES));
    return (int) crc.getValue();
  }

  /// @return the position behind it
  static long write(DiskFile file, long position, Entry entry) throws IOException {
    byte[] state = entry.info.encode();
    ByteBuffer out =
        ByteBuffer.allocate(state.length + FRAME_BYTES)
            .putInt(state.length)
            .put((byte) (entry.isDropped ? 1 : 0))
            .put(state);
    file.write(out.putInt(crc(out)).flip(), position);
    return position + out.capacity();
  }

  static void write(DiskFile file, Header header) throws IOException {
    ByteBuffer out =
        ByteBuffer.allocate(HEADER_BYTES)
            .putInt(MAGIC)
            .putLong(header.length)
            .putLong(header.sequence)
            .putLong(header.manifest.number())
            .putLong(header.manifest.length())
            .putLong(header.manifest.crc());
    file.write(out.putInt(crc(out)).flip(), 0);
  }
}
