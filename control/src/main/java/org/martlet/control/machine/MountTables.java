package org.martlet.control.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.martlet.control.operator.UserMistake;

/// Tells the mount point of a missing disk from an empty directory, so that no new store is set up
/// in the place of one that exists. Both tables have the format of fstab(5).
///
/// @param wanted lists the file systems that the machine should have
/// @param present lists those that are mounted
record MountTables(Path wanted, Path present) {
  static final MountTables SYSTEM =
      new MountTables(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

  /// @throws UserMistake if a directory belongs on a file system that is not mounted
  void checkMounted(List<Path> directories) throws IOException {
    if (!Files.isReadable(wanted) || !Files.isReadable(present)) {
      return;
    }
    for (Path directory : directories) {
      Path real = resolved(directory.toAbsolutePath());
      Path expected = innermostMount(wanted, real);
      if (!innermostMount(present, real).startsWith(expected) && !Disks.isDevice(directory)) {
        throw new UserMistake(
            "%s has a line for %s, but nothing is mounted there. Mount the disk, which may hold a store already; or remove the line, to keep the data of %s on another disk"
                .formatted(wanted, expected, directory));
      }
    }
  }

  private static Path innermostMount(Path table, Path directory) throws IOException {
    Path innermost = Path.of("/");
    for (String line : new String(Files.readAllBytes(table), StandardCharsets.UTF_8).split("\n")) {
      String[] fields = line.strip().split("\\s+", 3);
      if (fields.length > 1 && !fields[0].startsWith("#") && fields[1].startsWith("/")) {
        String point = fields[1].replace("\\040", " ").replaceFirst("/*$", "/");
        if ((directory + "/").startsWith(point) && Path.of(point).startsWith(innermost)) {
          innermost = Path.of(point);
        }
      }
    }
    return innermost;
  }

  /// Follows the links in the part of an absolute path that exists.
  private static Path resolved(Path path) throws IOException {
    Path parent = path.getParent();
    return parent == null || Files.exists(path)
        ? path.toRealPath()
        : resolved(parent).resolve(path.getFileName()).normalize();
  }
}
