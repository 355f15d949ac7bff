package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.control.device.DeviceDirectories;
import org.martlet.control.operator.UserMistake;

/// The disks of a machine whose command names none.
final class MountedDisks {
  static final Path USUAL = Path.of("/srv/martlet");

  private MountedDisks() {}

  /// @throws UserMistake if there are none, or if a directory there has no disk: it would fill the
  ///     system's
  static List<Path> under(Path parent) throws IOException {
    List<Path> found = List.of();
    if (Files.isDirectory(parent)) {
      try (Stream<Path> entries = Files.list(parent)) {
        found = entries.filter(DeviceDirectories::mayBeDevice).sorted().toList();
      }
    }
    if (found.isEmpty()) {
      throw new UserMistake(
          "there are no disks under %1$s: mount them at %1$s/d1, %1$s/d2 and so on, or name each directory with --disk"
              .formatted(parent));
    }
    for (Path disk : found) {
      if (Files.getAttribute(disk, "unix:dev").equals(Files.getAttribute(parent, "unix:dev"))) {
        throw new UserMistake(
            "no disk is mounted at %s: mount it, or name each directory with --disk"
                .formatted(disk));
      }
    }
    return found;
  }
}
