package org.martlet.common.ownrows;

import java.util.List;
import java.util.function.Consumer;

/// The logs of objects on the devices of this process, for its container server.
///
/// - Threads: those of the device; blocks.
@FunctionalInterface
public interface OwnLogs {
  OwnLogs NONE = (device, from, pages) -> false;

  /// Reads the rows that are due, and whose changes have this sequence or a later one.
  ///
  /// @return false if some may be missing: the device is not served, or cannot be read
  boolean replay(String device, long from, Consumer<List<LoggedRow>> pages);
}
