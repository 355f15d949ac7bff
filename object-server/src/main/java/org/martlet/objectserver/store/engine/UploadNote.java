package org.martlet.objectserver.store.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file `object.uploads`: the ids of all blobs that unfinished uploads may have left.
///
/// - Shape: `docs/internals/disk-format.md`, "Uploads".
/// - Durability: overwritten in place, which needs no space. A crash may leave it invalid.
/// - Threads: one at a time; blocks.
record UploadNote(Disk disk, Path root) {
  private static final Logger LOG = LoggerFactory.getLogger(UploadNote.class);
  private static final String FILE = "object.uploads";
  private static final int HEADER_BYTES = 24;

  /// Scrubbing finds the files of any further uploads.
  private static final int MAX_IDS = 1 << 16;

  /// @param first the first of the ids that may be given out
  /// @param count how many of them
  /// @param older those of uploads that had begun before
  record Content(long first, int count, List<Long> older) {
    List<Long> ids() {
      List<Long> ids = new ArrayList<>(older);
      for (int n = 0; n < count; n++) {
        ids.add(first + n);
      }
      return ids;
    }
  }

  /// Empty if the file is missing, damaged or unreadable.
  Optional<Content> read() throws IOException {
    Path path = root.resolve(FILE);
    if (!disk.exists(path)) {
      return Optional.empty();
    }
    try (DiskFile file = disk.openForRead(path)) {
      ByteBuffer bytes =
          ByteBuffer.allocate(Math.clamp(file.size(), 0, HEADER_BYTES + MAX_IDS * Long.BYTES));
      file.read(bytes, 0);
      return decode(bytes.flip().order(ByteOrder.LITTLE_ENDIAN));
    } catch (DiskFault e) {
      LOG.warn("{} cannot be read", path, e);
      return Optional.empty();
    }
  }

  private static Optional<Content> decode(ByteBuffer from) {
    if (from.limit() < HEADER_BYTES) {
      return Optional.empty();
    }
    int crc = from.getInt();
    int length = from.getInt();
    long first = from.getLong();
    long count = from.getLong();
    if (length < HEADER_BYTES
        || length > from.limit()
        || crc != crc(from.limit(length))
        || count < 0
        || count > MAX_IDS) {
      return Optional.empty();
    }
    List<Long> older = new ArrayList<>();
    while (from.remaining() >= Long.BYTES) {
      older.add(from.getLong());
    }
    return Optional.of(new Content(first, (int) count, older));
  }

  /// It is on stable storage on return.
  void write(Content content) throws IOException {
    List<Long> older = content.older().stream().sorted().limit(MAX_IDS).toList();
    ByteBuffer to = ByteBuffer.allocate(HEADER_BYTES + older.size() * Long.BYTES);
    to.order(ByteOrder.LITTLE_ENDIAN).putInt(0).putInt(to.limit());
    to.putLong(content.first()).putLong(content.count());
    older.forEach(to::putLong);
    to.putInt(0, crc(to)).flip();
    Path path = root.resolve(FILE);
    boolean isNew = !disk.exists(path);
    try (DiskFile file = isNew ? disk.create(path) : disk.openForWrite(path)) {
      file.write(to, 0);
      file.force(false);
    }
    if (isNew) {
      disk.syncDirectory(root);
    }
  }

  private static int crc(ByteBuffer note) {
    CRC32C crc = new CRC32C();
    crc.update(note.slice(Integer.BYTES, note.limit() - Integer.BYTES));
    return (int) crc.getValue();
  }
}
