package org.martlet.control.device;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.device.ServedDevices;
import org.martlet.common.disk.Disk;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.recon.DiskUses;

/// The devices of a storage server: the directories below one root.
public final class DeviceDirectories {
  private DeviceDirectories() {}

  /// Checks that a server has something to start with.
  ///
  /// @throws UserMistake if the root cannot be read, a named device is missing, or no disk is
  ///     mounted
  public static void check(ServedDevices devices) {
    Map<String, Path> found = wanted(devices.root(), devices.names());
    if (devices.mountCheck() && found.values().stream().noneMatch(DeviceDirectories::isMounted)) {
      throw new UserMistake(
          "no disk is mounted on "
              + String.join(", ", found.keySet())
              + " in "
              + devices.root()
              + ": mount them, or set mount_check = false if devices are plain directories here");
    }
  }

  /// Measures the file systems of a server's devices.
  ///
  /// @param names a view of those that it has now
  public static DiskUses uses(ServedDevices devices, Collection<String> names, Disk disk) {
    return new DiskUses(
        devices.root(),
        names,
        disk,
        devices.mountCheck() ? DeviceDirectories::isMountPoint : Files::isDirectory,
        System::nanoTime);
  }

  private static boolean isMounted(Path directory) {
    try {
      return isMountPoint(directory);
    } catch (IOException e) {
      return false;
    }
  }

  /// Whether a directory is on another file system than its parent; follows links.
  public static boolean isMountPoint(Path directory) throws IOException {
    Path real = directory.toRealPath();
    Path parent = real.getParent();
    return parent == null || !fileSystem(real).equals(fileSystem(parent));
  }

  private static Object fileSystem(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  private static Map<String, Path> wanted(Path root, List<String> names) {
    Map<String, Path> found = all(root);
    if (names.isEmpty()) {
      if (found.isEmpty()) {
        throw new UserMistake(
            "there is no device in "
                + root
                + ": make a directory there for each disk, and mount the disk on it");
      }
      return found;
    }
    for (String name : names) {
      if (!found.containsKey(name)) {
        throw new UserMistake(
            "device "
                + name
                + " is not in "
                + root
                + ", there are: "
                + String.join(", ", found.keySet()));
      }
    }
    found.keySet().retainAll(names);
    return found;
  }

  /// Whether a directory with that name can be a device. Other names belong to the file system, or
  /// are hidden.
  public static boolean isDeviceName(String name) {
    return !name.startsWith(".") && !DeviceIdentity.isOfVolume(name);
  }

  /// Whether an entry of a directory of devices is a directory with such a name.
  public static boolean mayBeDevice(Path entry) {
    return isDeviceName(entry.getFileName().toString()) && Files.isDirectory(entry);
  }

  /// Everything that is not a file. A directory on a broken disk may not even be recognized as a
  /// directory.
  private static Map<String, Path> all(Path root) {
    Map<String, Path> found = new TreeMap<>();
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(root, entry -> !Files.isRegularFile(entry))) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (isDeviceName(name)) {
          found.put(name, entry);
        }
      }
    } catch (IOException e) {
      throw new UserMistake("cannot read the devices in " + root + ": " + Failures.reason(e), e);
    }
    return found;
  }
}
