package org.martlet.common.device;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;

/// A file with one short line, in a device's directory. Blocks on the device.
record LineFile(Disk disk, Path root, String name) {
  private static final int MAX_BYTES = 100;

  Path path() {
    return root.resolve(name);
  }

  /// Empty if it is missing.
  Optional<String> read() throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
    try (DiskFile file = disk.openForRead(path())) {
      file.read(bytes, 0);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    return Optional.of(StandardCharsets.UTF_8.decode(bytes.flip()).toString().strip());
  }

  /// The line is durable on return. After an earlier crash, the old or the new one is there.
  void write(String line) throws IOException {
    Path fresh = root.resolve(name + ".new");
    disk.delete(fresh);
    try (DiskFile file = disk.create(fresh)) {
      file.write(ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)), 0);
      file.force(true);
    } catch (FileAlreadyExistsException e) {
      throw new DeviceRefused(fresh + " is being written by another process");
    }
    disk.rename(fresh, path());
    disk.syncDirectory(root);
  }
}
