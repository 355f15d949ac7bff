package org.martlet.common.device;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.martlet.common.config.ConfigTable;

/// The table `[devices]` of a storage server's configuration.
///
/// @param root every directory in it is a device, with its name in the rings
/// @param names only these; empty for all
/// @param mountCheck whether to refuse a directory that is not the mount point of a disk
/// @param rejoin whether to refuse a device that was away for long
/// @param fast directories on fast drives, for the service's database of each device
public record ServedDevices(
    Path root, List<String> names, boolean mountCheck, RejoinRule rejoin, List<Path> fast) {
  /// Without a fast drive.
  public ServedDevices(Path root, List<String> names, boolean mountCheck, RejoinRule rejoin) {
    this(root, names, mountCheck, rejoin, List.of());
  }

  /// Reads the table.
  public static ServedDevices read(ConfigTable table) {
    return new ServedDevices(
        table.requiredPath("root"),
        table.texts("names", List.of()),
        table.bool("mount_check", true),
        new RejoinRule(
            table.bool("rejoin_check", RejoinRule.DEFAULT.check()),
            table.duration("reclaim_age", RejoinRule.DEFAULT.reclaimAge())),
        fast(table));
  }

  private static List<Path> fast(ConfigTable table) {
    List<Path> directories = new ArrayList<>();
    for (String text : table.texts("fast", List.of())) {
      if (text.startsWith("/") && text.chars().noneMatch(Character::isISOControl)) {
        directories.add(Path.of(text).normalize());
      } else {
        table.problem("fast", "must have absolute paths, such as \"/mnt/ssd/martlet\"");
      }
    }
    return List.copyOf(directories);
  }

  /// All devices in a directory, with the default checks.
  public static ServedDevices in(Path root) {
    return new ServedDevices(root, List.of(), true, RejoinRule.DEFAULT);
  }
}
