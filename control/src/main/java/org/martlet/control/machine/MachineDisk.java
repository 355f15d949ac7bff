package org.martlet.control.machine;

import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;

/// A disk of a machine.
///
/// @param name the name of its device in the rings
/// @param path its directory; absolute
/// @param device the id in its `device.json`, by which it is recognized at another path
public record MachineDisk(String name, Path path, UUID device) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  public MachineDisk {
    if (!isName(name)) {
      throw new IllegalArgumentException("\"" + name + "\" is not a name for a disk");
    }
    if (!path.isAbsolute()) {
      throw new IllegalArgumentException("the path of a disk is not absolute: " + path);
    }
  }

  static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }
}
