package org.martlet.common.disk;

import java.nio.file.Path;
import org.martlet.common.runtime.CLibrary;

/// Makes Linux begin to write a part of a file to its device, with `sync_file_range`.
///
/// The JDK does not tell the descriptor of a channel, so this opens the file once more. Linux
/// reports a failed write to every open descriptor, so the writer's next sync still learns of it.
///
/// - Threads: any platform thread; blocks while the device's queue is full.
final class Writeback {
  private Writeback() {}

  /// @return whether it has begun; never on other systems
  static boolean begin(Path file, long position, long length) {
    int descriptor = CLibrary.openForRead(file);
    if (descriptor < 0) {
      return false;
    }
    int result = CLibrary.beginWriteback(descriptor, position, length);
    return CLibrary.close(descriptor) == 0 && result == 0;
  }
}
