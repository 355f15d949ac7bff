package org.martlet.launcher.store.remedies;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.launcher.store.world.World;

/// A copy of a disk at one moment. If its machine was running, this is what a kill leaves.
record DiskImage(Path disk, Path copy) {
  static DiskImage take(World world, Path disk) throws IOException {
    DiskImage image = new DiskImage(disk, world.newDirectory());
    for (long begun = System.nanoTime(); ; World.checkPatience("a copy of " + disk, begun)) {
      try {
        List<String> before = state(disk);
        replaceContents(disk, image.copy);
        if (before.equals(state(disk))) {
          return image;
        }
      } catch (NoSuchFileException | UncheckedIOException changedMeanwhile) {
        world.log.note("the disk has changed during the copy: " + changedMeanwhile);
      }
    }
  }

  private static List<String> state(Path disk) throws IOException {
    return files(disk).stream()
        .map(Path::toFile)
        .map(file -> file + " " + file.length() + " " + file.lastModified())
        .toList();
  }

  void restore() throws IOException {
    replaceContents(copy, disk);
  }

  /// Puts one file of the disk back, as an operator does who has found it, or has a backup.
  void putBack(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.copy(copy.resolve(disk.relativize(file)), file, StandardCopyOption.REPLACE_EXISTING);
  }

  private static void replaceContents(Path from, Path to) throws IOException {
    MoreFiles.deleteDirectoryContents(to, RecursiveDeleteOption.ALLOW_INSECURE);
    try (Stream<Path> all = Files.walk(from)) {
      for (Path path : all.skip(1).toList()) {
        Files.copy(
            path,
            to.resolve(from.relativize(path)),
            StandardCopyOption.COPY_ATTRIBUTES,
            LinkOption.NOFOLLOW_LINKS);
      }
    }
  }

  static void remove(Path directory) throws IOException {
    if (Files.exists(directory)) {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
          .sorted()
          .toList();
    }
  }
}
