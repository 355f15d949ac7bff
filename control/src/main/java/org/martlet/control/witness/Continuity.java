package org.martlet.control.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Makes sure that the disk in one place of a service votes only if it has all that was
/// acknowledged there.
///
/// - Threads: one at a time; every method may block on the disk.
public interface Continuity {
  /// Tells the server what a disk remembers of the others, before any of them is opened.
  void recall(Path directory);

  /// Takes the vote of a disk that is about to be opened, if it has missed something.
  ///
  /// @throws org.martlet.common.device.DeviceRefused if it belongs in another place
  void admit(Path directory) throws IOException;

  /// Stamps the open disk now.
  void stamp();

  /// Call this every second while the disk is open.
  ///
  /// @param changes see [org.martlet.common.device.DeviceHost#changes]
  /// @return why it must be closed and admitted again
  Optional<String> keep(long changes);

  /// Whether the last disk was refused for a reason that the rings no longer give; true only once.
  boolean deservesAnotherTry();
}
