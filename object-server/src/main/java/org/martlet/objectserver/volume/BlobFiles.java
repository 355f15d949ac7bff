package org.martlet.objectserver.volume;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;

/// The files of a device's `blobs/`: `xx/<id>`, where xx is the low byte of the id.
///
/// Threads: any.
public final class BlobFiles {
  private static final int ID_DIGITS = 16;
  private static final String QUARANTINED = "blob-";

  private final Disk disk;
  private final Path directory;
  private final Path quarantine;

  /// Directories whose own entry this process has synced: whoever created them may not have done
  /// so.
  private final Set<Path> durableParents = ConcurrentHashMap.newKeySet();

  /// New files for which it is not decided yet whether an object will refer to them.
  private final Set<Long> unsettled = ConcurrentHashMap.newKeySet();

  /// @param quarantine the directory for damaged files
  public BlobFiles(Disk disk, Path directory, Path quarantine) {
    this.disk = disk;
    this.directory = directory;
    this.quarantine = quarantine;
  }

  private Path parent(long id) {
    return directory.resolve(HexFormat.of().toHexDigits((byte) id));
  }

  public Path path(long id) {
    return parent(id).resolve(HexFormat.of().toHexDigits(id));
  }

  /// Creates an empty file; see [#syncEntry] for its durability. It is unsettled until [#settle].
  DiskFile create(long id) throws DiskFault, FileAlreadyExistsException, NoSuchFileException {
    announce(id);
    boolean made = false;
    try {
      DiskFile file = createIn(id);
      made = true;
      return file;
    } finally {
      if (!made) {
        unsettled.remove(id);
      }
    }
  }

  private DiskFile createIn(long id)
      throws DiskFault, FileAlreadyExistsException, NoSuchFileException {
    try {
      return disk.create(path(id));
    } catch (NoSuchFileException e) {
      disk.createDirectory(parent(id));
      return disk.create(path(id));
    }
  }

  /// Notes that a file with this id is about to be created.
  public void announce(long id) {
    unsettled.add(id);
  }

  /// The files for which [#isUnsettled] holds now.
  public List<Long> unsettled() {
    return List.copyOf(unsettled);
  }

  /// Notes that the decision is made: if no object refers to the file now, none ever will.
  public void settle(long id) {
    unsettled.remove(id);
  }

  /// Whether an object may still come to refer to the file.
  public boolean isUnsettled(long id) {
    return unsettled.contains(id);
  }

  /// Returns when the directory entry of a new file is on stable storage.
  void syncEntry(long id) throws DiskFault, NoSuchFileException {
    Path parent = parent(id);
    disk.syncDirectory(parent);
    if (!durableParents.contains(parent)) {
      disk.syncDirectory(directory);
      durableParents.add(parent);
    }
  }

  DiskFile openForRead(long id) throws DiskFault, NoSuchFileException {
    return disk.openForRead(path(id));
  }

  public boolean exists(long id) throws DiskFault {
    return disk.exists(path(id));
  }

  /// Deletes a file if it exists. After a crash, it may be back until the next sweep.
  ///
  /// @return whether it existed
  public boolean delete(long id) throws DiskFault {
    return disk.delete(path(id));
  }

  /// Moves a damaged file to quarantine, if it exists.
  public void quarantine(long id) throws DiskFault, NoSuchFileException {
    Path from = path(id);
    if (disk.exists(from)) {
      disk.rename(from, quarantined(id));
      disk.syncDirectory(quarantine);
      disk.syncDirectory(parent(id));
    }
  }

  Path quarantine() {
    return quarantine;
  }

  Path quarantined(long id) {
    return quarantine.resolve(QUARANTINED + HexFormat.of().toHexDigits(id));
  }

  /// The names of all files in quarantine.
  public List<String> quarantinedNames() throws IOException {
    return disk.exists(quarantine) ? disk.list(quarantine) : List.of();
  }

  /// The ids of the blobs in quarantine.
  public List<Long> quarantinedIds() throws IOException {
    return quarantinedNames().stream()
        .filter(name -> name.matches(QUARANTINED + "[0-9a-f]{16}"))
        .map(name -> HexFormat.fromHexDigitsToLong(name.substring(QUARANTINED.length())))
        .toList();
  }

  /// Moves a file from quarantine back to its place, durably.
  public void restore(long id) throws DiskFault, NoSuchFileException {
    disk.createDirectory(parent(id));
    disk.syncDirectory(directory);
    disk.rename(quarantined(id), path(id));
    disk.syncDirectory(parent(id));
    disk.syncDirectory(quarantine);
  }

  /// The directories with files: at most 256.
  public List<String> directories() throws IOException {
    return disk.list(directory);
  }

  /// The ids of the blobs in one of the [#directories]; ignores other files.
  public List<Long> list(String parent) throws IOException {
    List<Long> ids = new ArrayList<>();
    for (String name : disk.list(directory.resolve(parent))) {
      if (name.length() == ID_DIGITS
          && name.endsWith(parent)
          && name.chars().allMatch(HexFormat::isHexDigit)) {
        ids.add(HexFormat.fromHexDigitsToLong(name));
      }
    }
    return ids;
  }
}
