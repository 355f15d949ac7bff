package org.martlet.common.device;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.martlet.common.disk.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [Probation]s of one service on one device.
///
/// - Threads: one at a time; blocks on the device.
public final class Probations {
  private static final Logger LOG = LoggerFactory.getLogger(Probations.class);

  private final Disk disk;
  private final Path directory;
  private final String prefix;
  private final Map<String, Probation> open = new HashMap<>();

  /// @param device its directory
  /// @param kind what the service removes
  public Probations(Disk disk, Path device, String kind) {
    this.disk = disk;
    this.directory = device.resolve("unreferenced");
    this.prefix = kind + "-";
  }

  /// @param scan a part of a file's name
  public Probation of(String scan) {
    return open.computeIfAbsent(scan, any -> new Probation(disk, directory.resolve(prefix + scan)));
  }

  /// Forgets all but these scans.
  public void retain(Predicate<String> scans) {
    open.keySet().removeIf(scans.negate());
    try {
      for (String name : disk.exists(directory) ? disk.list(directory) : List.<String>of()) {
        if (name.startsWith(prefix) && !scans.test(name.substring(prefix.length()))) {
          disk.delete(directory.resolve(name));
        }
      }
    } catch (IOException e) {
      LOG.warn("{} cannot be cleaned", directory, e);
    }
  }
}
