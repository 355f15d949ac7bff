package org.martlet.control.fast;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.martlet.common.device.Database;
import org.martlet.common.device.FastName;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;

/// Moves a closed database of a device. It copies the files, switches the base, and removes the old
/// copy. After a crash at any point, the base that counts has the whole database.
///
/// - Threads: one at a time; blocks on both drives.
record DatabaseMove(Disk disk, Database database, Path device) {
  /// Closing any handle of this file would release the lock on it.
  static final String LOCK = "LOCK";

  private static final int COPY_BYTES = 1 << 20;

  /// The size of the database; 0 if there is none yet.
  long bytes() throws IOException {
    Path directory = database.directory(disk, device);
    long sum = 0;
    if (disk.exists(directory)) {
      for (String name : disk.list(directory)) {
        sum += disk.entry(directory.resolve(name)).bytes();
      }
    }
    return sum;
  }

  /// @param directory on the fast drive
  void to(Path directory, FastName name) throws IOException {
    Path from = database.base(disk, device);
    Path unfinished = directory.resolve(name.unfinished());
    Path base = directory.resolve(name.toString());
    try {
      Database.removeTree(disk, unfinished);
      disk.createDirectory(unfinished);
      copy(from, unfinished);
    } catch (IOException e) {
      Database.removeTree(disk, unfinished);
      throw e;
    }
    disk.rename(unfinished, base);
    disk.syncDirectory(directory);
    switchTo(base, from);
  }

  /// Takes it back from a fast drive.
  void toDevice() throws IOException {
    Path from = database.place(disk, device).orElseThrow();
    try {
      database.removeFrom(disk, device);
      copy(from, device);
    } catch (IOException e) {
      database.removeFrom(disk, device);
      throw e;
    }
    switchTo(device, from);
  }

  private void switchTo(Path base, Path from) throws IOException {
    database.setBase(disk, device, base);
    if (from.equals(device)) {
      database.removeFrom(disk, device);
    } else {
      Database.removeTree(disk, from);
    }
  }

  private void copy(Path from, Path to) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
    Path source = from.resolve(database.directoryName());
    if (disk.exists(source)) {
      Path target = to.resolve(database.directoryName());
      disk.createDirectory(target);
      for (String name : disk.list(source)) {
        if (!name.equals(LOCK) && !disk.entry(source.resolve(name)).directory()) {
          copyFile(source.resolve(name), target.resolve(name), buffer);
        }
      }
      disk.syncDirectory(target);
    }
    for (String name : database.companions()) {
      if (disk.exists(from.resolve(name))) {
        copyFile(from.resolve(name), to.resolve(name), buffer);
      }
    }
    disk.syncDirectory(to);
  }

  private void copyFile(Path from, Path to, ByteBuffer buffer) throws IOException {
    try (DiskFile source = disk.openForRead(from);
        DiskFile target = disk.create(to)) {
      long size = source.size();
      for (long at = 0; at < size; at += buffer.limit()) {
        source.read(buffer.clear(), at);
        if (!buffer.flip().hasRemaining()) {
          throw new IOException(from + " has become shorter while it was copied");
        }
        target.write(buffer.duplicate(), at);
      }
      target.force(true);
    }
  }
}
