package org.martlet.launcher.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.disk.RealDisk;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Presence;
import org.martlet.control.machine.Disks;
import org.martlet.control.operator.UserMistake;

/// Disks with data, but without a record that says which they are. They may serve only in the
/// places that their names have in the rings: elsewhere, they would bring deleted objects back.
final class KeptDisks {
  private KeptDisks() {}

  /// @param known the machine at this address, by the cluster's record
  /// @throws UserMistake if a directory holds data, and is not a disk of that machine
  static void check(List<Path> directories, Optional<Member> known) {
    List<String> names = directories.stream().map(KeptDisks::name).toList();
    for (Path directory : directories) {
      String name = name(directory);
      boolean hasPlace =
          Collections.frequency(names, name) == 1
              && known
                  .flatMap(member -> member.disk(name).map(member::presenceOf))
                  .filter(presence -> presence != Presence.LOST)
                  .isPresent();
      if (!hasPlace && holdsData(directory)) {
        throw new UserMistake(
            directory
                + " holds data, so keep it as it is. A machine that has lost its home needs its old"
                + " address, and a directory with the name of each disk, as martlet cluster show"
                + " lists them. For a new machine, leave this disk out with --disk");
      }
    }
  }

  /// A disk that cannot be read may.
  static boolean holdsData(Path directory) {
    try {
      return Disks.isDevice(directory) && DeviceIdentity.isUsed(new RealDisk(), directory);
    } catch (IOException e) {
      return true;
    }
  }

  private static String name(Path directory) {
    return String.valueOf(directory.toAbsolutePath().normalize().getFileName());
  }
}
