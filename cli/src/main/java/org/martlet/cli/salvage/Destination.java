package org.martlet.cli.salvage;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.model.ObjectPath;
import org.martlet.control.operator.UserMistake;
import org.martlet.objectserver.salvage.SalvagedVersion;

/// The directory that gets the files. Only its owner can enter it, it begins empty, and it never
/// has a link. So a name without `..` stays inside.
final class Destination implements AutoCloseable {
  /// How much a file leaves free, for the report.
  private static final long RESERVE = 1 << 20;

  private final Path root;

  /// The directory, or the nearest one above it that was there before.
  private final Path existing;

  /// @throws UserMistake if it has files, or lies in one of the disks
  Destination(Path root, List<Path> disks) throws IOException {
    this.root = root;
    Path existing = root.toAbsolutePath();
    while (!Files.exists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    this.existing = existing;
    for (Path disk : disks) {
      if (existing.toRealPath().startsWith(disk.toRealPath())) {
        throw new UserMistake(root + " lies in " + disk + ": name a directory on a sound disk");
      }
    }
    Files.createDirectories(root);
    mustBeEmpty();
    try {
      Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
    } catch (FileSystemException e) {
      throw new UserMistake(
          root
              + " cannot be closed to other users: name a new directory, on a file system with owners",
          e);
    }
    // Until now, another user could have added a link.
    mustBeEmpty();
    Files.createDirectory(scratch());
  }

  private void mustBeEmpty() throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      if (!files.allMatch(Destination::isOfVolume)) {
        throw new UserMistake(root + " is not empty: name a new directory");
      }
    }
  }

  /// It is removed at the end.
  Path scratch() {
    return root.resolve("scratch");
  }

  Path report() {
    return root.resolve("report.jsonl");
  }

  boolean hasRoomFor(long bytes) {
    return bytes <= root.toFile().getUsableSpace() - RESERVE;
  }

  /// Gives a complete file its name, and replaces none.
  ///
  /// @return its place, relative to the directory
  String keep(Path file, ObjectPath path, SalvagedVersion version) throws IOException {
    String name = version.isCurrent() ? "objects" + path : "versions" + path + "." + version.id();
    if (isPlain(name) && tryKeep(file, name)) {
      return name;
    }
    String other = "renamed/" + UUID.randomUUID();
    move(file, root.resolve(other));
    return other;
  }

  private static boolean isPlain(String name) {
    return !name.contains("//")
        && Splitter.on('/').splitToStream(name).noneMatch(Set.of(".", "..")::contains);
  }

  /// @return false if the name is taken, too long, or not allowed on this file system
  private boolean tryKeep(Path file, String name) throws IOException {
    try {
      if (!name.endsWith("/")) {
        move(file, root.resolve(name));
      } else if (Files.size(file) == 0) {
        Files.createDirectories(root.resolve(name));
      } else {
        return false;
      }
      return true;
    } catch (FileSystemException | InvalidPathException refused) {
      return false;
    }
  }

  private static void move(Path file, Path to) throws IOException {
    MoreFiles.createParentDirectories(to);
    Files.move(file, to);
  }

  /// Returns when all files, and the names that lead to them, are on stable storage. One pass at
  /// the end lets the system write most of them in the background.
  void sync(Disk disk) throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      for (Path top : files.filter(file -> !isOfVolume(file)).toList()) {
        for (Path path : MoreFiles.fileTraverser().depthFirstPostOrder(top)) {
          if (Files.isDirectory(path)) {
            disk.syncDirectory(path);
          } else {
            try (DiskFile file = disk.openForWrite(path)) {
              file.force(true);
            }
          }
        }
      }
    }
    for (Path above = root.toAbsolutePath();
        above != null && above.startsWith(existing);
        above = above.getParent()) {
      disk.syncDirectory(above);
    }
  }

  private static boolean isOfVolume(Path file) {
    return DeviceIdentity.isOfVolume(String.valueOf(file.getFileName()));
  }

  @Override
  public void close() throws IOException {
    MoreFiles.deleteRecursively(scratch(), RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
