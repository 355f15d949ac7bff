package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;

/// The files in a device's `volumes/`, and their summaries in `summaries/` beside it.
///
/// Threads: [#create] and [#survey] are called by one thread at a time; [#path] by any.
public final class VolumeDirectory {
  private static final String SUFFIX = ".vol";
  private static final int NAME_DIGITS = 8;

  private final Disk disk;
  private final Path directory;
  private final UUID device;
  private final Summaries summaries;

  public VolumeDirectory(Disk disk, Path directory, UUID device) {
    this.disk = disk;
    this.directory = directory;
    this.device = device;
    this.summaries = new Summaries(disk, directory.resolveSibling("summaries"));
  }

  public Summaries summaries() {
    return summaries;
  }

  /// The content of the directory.
  ///
  /// @param volumes with a valid header, by number
  /// @param unreadable files with the name of a volume, but without a valid header
  /// @param skipped the numbers of the volumes whose headers were not read
  public record Survey(List<VolumeInfo> volumes, List<Path> unreadable, Set<Integer> skipped) {}

  public Path path(int number) {
    return directory.resolve(HexFormat.of().toHexDigits(number) + SUFFIX);
  }

  /// Reads the headers of the volumes that the caller does not know. Removes files that never
  /// became a volume: after a crash during their creation, they have at most a header.
  ///
  /// @throws UnsupportedFormat if a volume has another format or another device's identity
  public Survey survey(IntPredicate isKnown) throws IOException {
    return survey(true, isKnown);
  }

  /// Reads all headers, but changes nothing, and ignores files that disappear meanwhile.
  ///
  /// @throws UnsupportedFormat if a volume has another format or another device's identity
  public Survey look() throws IOException {
    return survey(false, number -> false);
  }

  private Survey survey(boolean clean, IntPredicate isKnown) throws IOException {
    Set<Integer> skipped = new HashSet<>();
    List<VolumeInfo> volumes = new ArrayList<>();
    List<Path> unreadable = new ArrayList<>();
    for (String name : disk.list(directory)) {
      if (!name.endsWith(SUFFIX) || name.length() != NAME_DIGITS + SUFFIX.length()) {
        continue;
      }
      Path path = directory.resolve(name);
      int number = numberOf(name);
      if (isKnown.test(number) && path.equals(path(number))) {
        skipped.add(number);
        continue;
      }
      long size;
      VolumeHeader header;
      try (DiskFile file = disk.openForRead(path)) {
        size = file.size();
        header = readHeader(file);
      } catch (NoSuchFileException e) {
        if (clean) {
          throw e;
        }
        continue;
      }
      if (header != null) {
        VolumeInfo volume =
            check(path, header, header.cutTo() > 0 ? Math.min(size, header.cutTo()) : size);
        if (clean && volume.size() < size) {
          // A crash has interrupted its shortening.
          try (DiskFile file = disk.openForWrite(path)) {
            file.truncate(volume.size());
            file.force(true);
          }
        }
        volumes.add(volume);
      } else if (size <= VolumeHeader.BYTES) {
        if (clean) {
          disk.delete(path);
        }
      } else {
        unreadable.add(path);
      }
    }
    volumes.sort((a, b) -> Integer.compare(a.number(), b.number()));
    return new Survey(volumes, unreadable, skipped);
  }

  /// The device that has written the first readable volume of a directory.
  public static Optional<UUID> writerOf(Disk disk, Path directory) throws IOException {
    for (String name : disk.list(directory)) {
      if (name.endsWith(SUFFIX)) {
        try (DiskFile file = disk.openForRead(directory.resolve(name))) {
          VolumeHeader header = readHeader(file);
          if (header != null) {
            return Optional.of(header.device());
          }
        }
      }
    }
    return Optional.empty();
  }

  /// The volumes that have held records, by their files and their summaries.
  public SortedSet<Integer> numbers() throws IOException {
    SortedSet<Integer> numbers = new TreeSet<>();
    for (Path place : List.of(directory, directory.resolveSibling("summaries"))) {
      for (String name : disk.exists(place) ? disk.list(place) : List.<String>of()) {
        if (name.length() == NAME_DIGITS + SUFFIX.length()
            && numberOf(name) > 0
            && !isUnused(place.resolve(name))) {
          numbers.add(numberOf(name));
        }
      }
    }
    return numbers;
  }

  private boolean isUnused(Path file) {
    try {
      return file.startsWith(directory) && disk.entry(file).bytes() <= VolumeHeader.BYTES;
    } catch (IOException unknown) {
      return false;
    }
  }

  /// 0 if the name has none.
  private static int numberOf(String name) {
    return name.chars().limit(NAME_DIGITS).allMatch(HexFormat::isHexDigit)
        ? HexFormat.fromHexDigits(name, 0, NAME_DIGITS)
        : 0;
  }

  private VolumeInfo check(Path path, VolumeHeader header, long size) throws UnsupportedFormat {
    if (!header.device().equals(device)) {
      throw new UnsupportedFormat(path + " belongs to device " + header.device());
    }
    if (!path.equals(path(header.number()))) {
      throw new UnsupportedFormat(path + " holds volume " + header.number());
    }
    return new VolumeInfo(header, size);
  }

  /// The header of an entry in an open volume, as it was written; empty if more than one of its bits
  /// is wrong.
  public static Optional<ByteBuffer> correctedHeader(DiskFile volume, long offset)
      throws IOException {
    ByteBuffer bytes = RescuedBody.read(volume, offset, RecordHeader.MAX_BYTES);
    return Optional.ofNullable(readHeader(volume))
        .map(header -> new Seal(header.salt()))
        .flatMap(
            seal ->
                Optional.ofNullable(RecordHeader.corrected(bytes, seal, offset))
                    .map(header -> ByteBuffer.wrap(header.encode(seal, offset))));
  }

  private static @Nullable VolumeHeader readHeader(DiskFile file)
      throws DiskFault, UnsupportedFormat {
    ByteBuffer bytes = ByteBuffer.allocate(VolumeHeader.BYTES);
    file.read(bytes, 0);
    return VolumeHeader.decode(bytes.flip());
  }

  /// Creates a volume with its header.
  ///
  /// - Durability: file, header and directory entry are on stable storage on return.
  DiskFile create(VolumeHeader header)
      throws DiskFault, FileAlreadyExistsException, NoSuchFileException {
    Path path = path(header.number());
    DiskFile file = disk.create(path);
    try {
      file.write(header.encode(), 0);
      file.force(true);
      disk.syncDirectory(directory);
      return file;
    } catch (DiskFault | NoSuchFileException | RuntimeException e) {
      try (file) {
        disk.delete(path);
      } catch (DiskFault suppressed) {
        e.addSuppressed(suppressed);
      }
      throw e;
    }
  }

  /// Cuts the end off a sealed volume, and removes its summary.
  ///
  /// - Durability: on stable storage on return. After an earlier crash, the header has the old or
  ///   the new end, and [#survey] removes what lies behind that.
  void shorten(int number, long end) throws IOException {
    summaries.delete(number);
    try (DiskFile file = disk.openForWrite(path(number))) {
      VolumeHeader header = readHeader(file);
      if (header == null) {
        throw new MalformedRecord(path(number) + " has no valid header", null);
      }
      ByteBuffer copy = header.withCutTo(end).encode().limit(VolumeHeader.COPY_BYTES);
      // One copy is whole at any moment.
      for (int at = 0; at < VolumeHeader.BYTES; at += VolumeHeader.COPY_BYTES) {
        file.write(copy.duplicate(), at);
        file.force(false);
      }
      file.truncate(Math.min(end, file.size()));
      file.force(true);
    }
  }

  /// Removes a volume's file, and its summary.
  ///
  /// - Durability: it is gone for good on return.
  void delete(int number) throws DiskFault, NoSuchFileException {
    summaries.delete(number);
    disk.delete(path(number));
    disk.syncDirectory(directory);
  }

  DiskFile openForRead(int number) throws DiskFault, NoSuchFileException {
    return disk.openForRead(path(number));
  }
}
