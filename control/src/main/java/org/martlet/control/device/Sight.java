package org.martlet.control.device;

import java.nio.file.Path;
import java.util.UUID;

/// What is in the place of a device now.
public sealed interface Sight {
  /// A device of the cluster.
  ///
  /// @param directory where it is, if a link leads there
  record Device(UUID id, Path directory) implements Sight {}

  /// A directory or a link without one: no disk is mounted, it is empty, or it is foreign.
  record NoDevice(String reason) implements Sight {}

  /// A disk that fails.
  record Unreadable(String reason) implements Sight {}

  /// Neither a directory nor a link.
  record Nothing() implements Sight {}
}
