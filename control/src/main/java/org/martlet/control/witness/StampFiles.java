package org.martlet.control.witness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;

/// The two files of a service's stamps on one disk. They are overwritten in turn: that takes one
/// sync and no space, and a power cut tears only the one that nobody has heard of.
///
/// - Shape: `docs/internals/disk-format.md`, "Stamps".
/// - Threads: one at a time; blocks on the disk.
final class StampFiles {
  private static final int CRC = 4;
  private static final int HEADER = 16;

  private final Disk disk;
  private final Path directory;
  private final String service;
  private long sequence;
  private boolean areEntriesDurable;

  private record Copy(long sequence, Testimony content) {}

  StampFiles(Disk disk, Path directory, String service) {
    this.disk = disk;
    this.directory = directory;
    this.service = service;
  }

  /// The newer one that is sound. Call this before [#write].
  Testimony read() throws IOException {
    Copy newest = new Copy(0, Testimony.NONE);
    for (int number = 0; number < 2; number++) {
      Copy copy = read(file(number)).orElse(newest);
      newest = copy.sequence() > newest.sequence() ? copy : newest;
    }
    sequence = newest.sequence();
    return newest.content();
  }

  private Optional<Copy> read(Path path) throws IOException {
    ByteBuffer bytes;
    try (DiskFile file = disk.openForRead(path)) {
      bytes = buffer((int) Math.min(file.size(), HEADER + Testimony.MAX_BYTES));
      file.read(bytes, 0);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    int length = bytes.position() < HEADER ? -1 : bytes.getInt(CRC);
    if (length < 0 || length > bytes.position() - HEADER || bytes.getInt(0) != crc(bytes, length)) {
      return Optional.empty();
    }
    try {
      byte[] json = new byte[length];
      bytes.get(HEADER, json);
      return Optional.of(new Copy(bytes.getLong(8), Testimony.parse(json)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Durable on return.
  void write(Testimony content) throws IOException {
    byte[] json = content.json();
    ByteBuffer bytes = buffer(HEADER + json.length);
    bytes.putInt(0).putInt(json.length).putLong(sequence + 1).put(json);
    bytes.putInt(0, crc(bytes, json.length)).flip();
    Path path = file(sequence + 1);
    boolean exists = disk.exists(path);
    areEntriesDurable &= exists;
    try (DiskFile file = exists ? disk.openForWrite(path) : disk.create(path)) {
      file.write(bytes, 0);
      file.force(false);
    }
    if (!areEntriesDurable) {
      disk.syncDirectory(directory);
      areEntriesDurable = true;
    }
    sequence++;
  }

  private Path file(long number) {
    return directory.resolve(service + ".stamps-" + (number & 1));
  }

  private static ByteBuffer buffer(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static int crc(ByteBuffer bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(CRC, HEADER - CRC + length));
    return (int) crc.getValue();
  }
}
