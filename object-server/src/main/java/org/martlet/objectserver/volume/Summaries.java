package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The summaries of a device's volumes: for each, a file of blocks. A block has an item for every
/// record in a range of the volume. Any block may be missing, so nothing depends on a summary but
/// the speed at which an index is rebuilt.
///
/// - Shape: little-endian; `docs/internals/disk-format.md`, "Summaries".
/// - Threads: any; blocks.
public final class Summaries {
  private static final Logger LOG = LoggerFactory.getLogger(Summaries.class);
  static final int HEADER_BYTES = 28;

  /// With its header.
  static final int MAX_BLOCK = 128 << 10;

  private static final int VERSION = 1;

  private final Disk disk;
  private final Path directory;

  Summaries(Disk disk, Path directory) {
    this.disk = disk;
    this.directory = directory;
  }

  /// The items of the records in a range of a volume.
  ///
  /// @param to exclusive
  public record Block(long from, long to, ByteBuffer items) {}

  /// Receives blocks.
  public interface Visitor {
    void block(Block block) throws IOException;
  }

  private Path path(int volume) {
    return directory.resolve(HexFormat.of().toHexDigits(volume) + ".sum");
  }

  /// Creates an empty summary, in the place of one that a lost volume of this number has left.
  DiskFile create(int volume) throws IOException {
    if (!disk.exists(directory)) {
      disk.createDirectory(directory);
      disk.syncDirectory(Objects.requireNonNull(directory.getParent()));
    }
    disk.delete(path(volume));
    return disk.create(path(volume));
  }

  /// The volumes that have a summary. Compaction removes a summary before its volume.
  public List<Integer> volumes() throws IOException {
    return (disk.exists(directory) ? disk.list(directory) : List.<String>of())
        .stream()
            .filter(name -> name.matches("[0-7][0-9a-f]{7}\\.sum"))
            .map(name -> HexFormat.fromHexDigits(name, 0, 8))
            .toList();
  }

  /// Makes the names of all summaries durable.
  void syncEntries() throws DiskFault, NoSuchFileException {
    disk.syncDirectory(directory);
  }

  /// Removes a summary for good, if there is one.
  public void delete(int volume) throws DiskFault, NoSuchFileException {
    if (disk.delete(path(volume))) {
      syncEntries();
    }
  }

  /// Fills in the header of a block whose items end at the buffer's limit.
  static void seal(ByteBuffer block, long salt, long from, long to) {
    block.order(ByteOrder.LITTLE_ENDIAN);
    block.putInt(4, VERSION).putInt(8, block.limit()).putLong(12, from).putLong(20, to);
    block.putInt(0, crc(block, salt));
  }

  private static int crc(ByteBuffer block, long salt) {
    return new Seal(salt).begin(0).update(block.slice(4, block.limit() - 4)).value();
  }

  /// Whether a summary tells of records that its volume lacks now. An older image of a disk has
  /// none such, since items are written after their records.
  ///
  /// @param volume null if its file is missing
  public boolean outlasts(int number, @Nullable KnownVolume volume) throws IOException {
    if (volume == null) {
      return disk.exists(path(number));
    }
    AtomicLong end = new AtomicLong();
    read(volume, block -> end.set(block.to()));
    return end.get() > volume.size();
  }

  /// Visits the blocks of a volume's summary up to the first that cannot be read or is damaged.
  public void read(KnownVolume volume, Visitor visitor) throws IOException {
    read(volume.number(), OptionalLong.of(volume.salt()), visitor);
  }

  /// Visits the blocks without their checksums, for a volume whose salt is lost with its file.
  public void readUnverified(int volume, Visitor visitor) throws IOException {
    read(volume, OptionalLong.empty(), visitor);
  }

  private void read(int volume, OptionalLong salt, Visitor visitor) throws IOException {
    try (DiskFile file = open(volume)) {
      long at = 0;
      ByteBuffer block = file == null ? null : blockAt(file, at, salt);
      while (file != null && block != null) {
        ByteBuffer items = block.slice(HEADER_BYTES, block.limit() - HEADER_BYTES);
        visitor.block(new Block(block.getLong(12), block.getLong(20), items));
        at += block.limit();
        block = blockAt(file, at, salt);
      }
    }
  }

  private @Nullable DiskFile open(int volume) {
    try {
      return disk.openForRead(path(volume));
    } catch (NoSuchFileException e) {
      return null;
    } catch (DiskFault e) {
      LOG.warn("{} cannot be opened: its volume is read instead", path(volume), e);
      return null;
    }
  }

  private static @Nullable ByteBuffer blockAt(DiskFile file, long at, OptionalLong salt) {
    ByteBuffer block;
    try {
      int rest = Math.clamp(file.size() - at, 0, MAX_BLOCK);
      if (rest == 0) {
        return null;
      }
      block = ByteBuffer.allocate(rest).order(ByteOrder.LITTLE_ENDIAN);
      file.read(block, at);
    } catch (DiskFault e) {
      LOG.warn("{} cannot be read at {}: its volume is read instead", file.path(), at, e);
      return null;
    }
    int length = block.flip().limit() < HEADER_BYTES ? 0 : block.getInt(8);
    if (length < HEADER_BYTES
        || length > block.limit()
        || (salt.isPresent() && block.getInt(0) != crc(block.limit(length), salt.getAsLong()))
        || block.getInt(4) != VERSION) {
      LOG.info("{} is not valid from {} on: its volume is read instead", file.path(), at);
      return null;
    }
    return block.limit(length);
  }
}
