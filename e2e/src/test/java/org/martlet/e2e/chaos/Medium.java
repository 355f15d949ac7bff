package org.martlet.e2e.chaos;

import static java.nio.file.StandardOpenOption.READ;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.e2e.Ext4Image;
import org.martlet.e2e.MartletProcess;

/// What a device is on: an ext4 in a file, where those can be mounted, else a plain directory.
final class Medium implements AutoCloseable {
  private static final long BYTES = 1536L << 20;
  private static final String OPTIONS = "errors=remount-ro";

  private final Path file;
  private final Path mountPoint;
  private @Nullable Ext4Image image;

  private Medium(Path file, Path mountPoint) {
    this.file = file;
    this.mountPoint = mountPoint;
  }

  static Medium directory(Path directory) throws IOException {
    Files.createDirectories(directory);
    return new Medium(directory, directory);
  }

  static Medium image(Path file, Path mountPoint) throws IOException {
    Medium medium = new Medium(file, mountPoint);
    medium.image = Ext4Image.create(file, mountPoint, BYTES, OPTIONS);
    return medium;
  }

  Path path() {
    return mountPoint;
  }

  /// Leaves not one free block.
  void fill() {
    fillUpTo(1);
    command("sh", "-c", "cat /dev/zero >> '" + filler() + "' 2>/dev/null; true");
  }

  /// Leaves so many percent free.
  void fillUpTo(double percent) {
    File disk = mountPoint.toFile();
    long bytes = disk.getUsableSpace() - (long) (disk.getTotalSpace() * percent / 100);
    command("fallocate", "--length", Long.toString(bytes), filler().toString());
  }

  private Path filler() {
    return mountPoint.resolve("lost+found").resolve("filler");
  }

  /// For good: what fills the device may not be back after the next loss of power.
  void release() {
    try {
      Files.deleteIfExists(filler());
      try (FileChannel directory = FileChannel.open(filler().getParent(), READ)) {
        directory.force(true);
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /// The file system finds an error and goes read-only.
  void breakFileSystem() {
    try {
      Files.writeString(Path.of("/sys/fs/ext4", mounted().deviceName(), "trigger_fs_error"), "1");
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Loses what was not synced, and answers EIO from now on. A plain directory goes on working.
  void fail() {
    if (image != null) {
      image.cutPower();
    }
  }

  /// As after the disk was looked at: checked and mounted again.
  void remount() {
    mounted().unmount();
    checkAndMount();
  }

  private void checkAndMount() {
    MartletProcess.Finished checked =
        MartletProcess.run(List.of("e2fsck", "-p", file.toString()), null);
    if (checked.exitCode() > 1) {
      throw new IllegalStateException("e2fsck " + file + " printed: " + checked.output());
    }
    mounted().mount();
  }

  /// A new, empty disk at the same place.
  void replace() throws IOException {
    if (image == null) {
      empty();
      return;
    }
    image.unmount();
    Files.delete(file);
    image = Ext4Image.create(file, mountPoint, BYTES, OPTIONS);
  }

  /// The same, but the old disk is kept as a file.
  void takeOut(Path old) throws IOException {
    mounted().unmount();
    Files.move(file, old);
    image = Ext4Image.create(file, mountPoint, BYTES, OPTIONS);
  }

  /// Copies the disk as it is at one moment. Writes wait meanwhile.
  void snapshot(Path copy) {
    command("fstrim", mountPoint.toString());
    command("fsfreeze", "--freeze", mountPoint.toString());
    try {
      command("cp", "--sparse=always", file.toString(), copy.toString());
    } finally {
      command("fsfreeze", "--unfreeze", mountPoint.toString());
    }
  }

  /// Mounts the disk of that file instead of this one, which is lost.
  void putIn(Path other) throws IOException {
    mounted().unmount();
    Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
    checkAndMount();
  }

  private void empty() throws IOException {
    try (Stream<Path> all = Files.walk(mountPoint)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        if (!path.equals(mountPoint)) {
          Files.delete(path);
        }
      }
    }
  }

  private Ext4Image mounted() {
    if (image == null) {
      throw new IllegalStateException(mountPoint + " is a plain directory");
    }
    return image;
  }

  private static void command(String... command) {
    MartletProcess.Finished finished = MartletProcess.run(List.of(command), null);
    if (finished.exitCode() != 0) {
      throw new IllegalStateException(List.of(command) + " printed: " + finished.output());
    }
  }

  @Override
  public void close() {
    if (image != null) {
      image.close();
    }
  }
}
