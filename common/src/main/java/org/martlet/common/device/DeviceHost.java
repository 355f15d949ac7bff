package org.martlet.common.device;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A storage service whose devices are opened and closed while it runs. Calls for one name never
/// overlap; all but [#failure] and [#changes] may block.
public interface DeviceHost {
  /// Counts a device as being opened, until [#open] or [#refuse]. That takes long if its database
  /// moves to another drive.
  void expect(String name, Path directory);

  /// Serves a device, or begins to open it.
  void open(String name, Path directory) throws IOException;

  /// Refuses the requests for a device, and shows the reason to operators.
  void refuse(String name, Path directory, String reason);

  /// Why a device that was opened will not serve any more.
  Optional<String> failure(String name);

  /// Whether the next opening mends its [#failure]; never blocks.
  default boolean needsReopening(String name) {
    return false;
  }

  /// Whether a device's database has run out of space, so that the device should be opened again
  /// when there is some; never blocks. RocksDB itself would wait for a whole write buffer of room.
  default boolean awaitsSpace(String name) {
    return false;
  }

  /// A number that grows after an open device has stored a change, and stays while it is idle.
  long changes(String name);

  /// Closes a device, which operators still see as offline; can be repeated.
  ///
  /// @return false if its disk hangs, so that files are still open
  boolean release(String name, String why);

  /// Forgets a device that is not open.
  void forget(String name);
}
