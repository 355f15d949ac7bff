package org.martlet.e2e.full;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.device.Database;
import org.martlet.common.disk.RealDisk;
import org.martlet.common.disk.ReserveFiles;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;

/// The small ext4 disks of a machine.
final class SmallDisks implements AutoCloseable {
  private final Path root;
  private final List<Ext4Image> disks = new ArrayList<>();

  SmallDisks(Path root) {
    this.root = root;
  }

  Path newDisk() throws IOException {
    String name = "d" + (disks.size() + 1);
    Files.createDirectories(root);
    disks.add(
        Ext4Image.create(root.resolve(name + ".img"), root.resolve(name), 320L << 20, "defaults"));
    return disks.getLast().mountPoint();
  }

  /// Adds foreign files that leave this share of a disk free. The reserve files go, too: the
  /// server would give them up, and so change that share.
  void fill(int disk, double percent) throws IOException {
    Path directory = disks.get(disk).mountPoint();
    fill(directory, percent);
    Database.removeTree(new RealDisk(), directory.resolve(ReserveFiles.DIRECTORY));
    fill(directory, percent);
  }

  private static void fill(Path directory, double percent) throws IOException {
    FileStore store = Files.getFileStore(directory);
    long bytes = store.getUsableSpace() - Math.round(store.getTotalSpace() * percent / 100);
    if (bytes > 0) {
      Path filler = Files.createTempFile(directory, "filler", "");
      MartletProcess.run(List.of("fallocate", "-l", "" + bytes, filler.toString()), null);
    }
  }

  /// The same on all its disks.
  void fill(double percent) throws IOException {
    for (int disk = 0; disk < disks.size(); disk++) {
      fill(disk, percent);
    }
  }

  /// Removes the foreign files.
  void clear() throws IOException {
    for (Ext4Image disk : disks) {
      try (DirectoryStream<Path> fillers = Files.newDirectoryStream(disk.mountPoint(), "filler*")) {
        for (Path filler : fillers) {
          Files.delete(filler);
        }
      }
    }
  }

  /// The free bytes of all its disks.
  long free() {
    return disks.stream().mapToLong(disk -> disk.mountPoint().toFile().getUsableSpace()).sum();
  }

  @Override
  public void close() {
    disks.forEach(Ext4Image::close);
  }
}
