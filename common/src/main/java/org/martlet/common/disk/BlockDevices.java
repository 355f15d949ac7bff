package org.martlet.common.disk;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Asks Linux's sysfs what kind of disk a directory is on.
///
/// Virtual disks say that they rotate, whatever is behind them, and most are flash. So their word
/// does not count.
///
/// - Threads: any platform thread; blocks on the disk.
public record BlockDevices(Path sysfs) {
  public static final BlockDevices SYSTEM = new BlockDevices(Path.of("/sys"));

  private static final Pattern VIRTUAL_NAME = Pattern.compile("(vd|xvd|nbd|rbd).*");
  private static final Set<String> VIRTUAL_VENDORS =
      Set.of("QEMU", "VMware", "Msft", "Google", "IET", "LIO-ORG");

  /// Never fails: what cannot be found out is [DiskKind#SSD].
  public DiskKind kindOf(Path directory) {
    try {
      Path numbered = numbered((Long) Files.getAttribute(directory, "unix:dev"));
      return kindAt(
          Files.exists(numbered) ? numbered : named(Files.getFileStore(directory).name()));
    } catch (IOException | UncheckedIOException | UnsupportedOperationException e) {
      return DiskKind.SSD;
    }
  }

  /// @param device a `dev_t` of the C library
  Path numbered(long device) {
    long major = (device >>> 8) & 0xfff;
    long minor = (device & 0xff) | ((device >>> 12) & 0xfff00);
    return sysfs.resolve("dev/block/" + major + ":" + minor);
  }

  /// Btrfs has numbers of its own, but its mount names one of its disks. That name need not
  /// exist here: a service with `PrivateDevices` has no disks in `/dev`.
  Path named(String source) throws IOException {
    for (Path device : entriesOf(sysfs.resolve("class/block"))) {
      if (source.equals("/dev/mapper/" + text(device.resolve("dm/name")))) {
        return device;
      }
    }
    Path node = Files.exists(Path.of(source)) ? Path.of(source).toRealPath() : Path.of(source);
    return sysfs.resolve("class/block/" + node.getFileName());
  }

  /// A partition is of its disk's kind. LVM, RAID and dm-crypt rotate if any disk below them does.
  private static DiskKind kindAt(Path entry) throws IOException {
    Path device = entry.toRealPath();
    if (Files.exists(device.resolve("partition"))) {
      return kindAt(device.resolve(".."));
    }
    List<Path> below = entriesOf(device.resolve("slaves"));
    for (Path lower : below) {
      if (kindAt(lower) == DiskKind.HDD) {
        return DiskKind.HDD;
      }
    }
    boolean rotates =
        below.isEmpty()
            && text(device.resolve("queue/rotational")).equals("1")
            && !VIRTUAL_NAME.matcher(String.valueOf(device.getFileName())).matches()
            && !VIRTUAL_VENDORS.contains(text(device.resolve("device/vendor")));
    return rotates ? DiskKind.HDD : DiskKind.SSD;
  }

  private static List<Path> entriesOf(Path directory) throws IOException {
    return Files.isDirectory(directory) ? MoreFiles.listFiles(directory) : List.of();
  }

  private static String text(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).strip() : "";
  }
}
