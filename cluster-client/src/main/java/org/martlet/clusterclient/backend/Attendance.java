package org.martlet.clusterclient.backend;

import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.ring.RingDevice;

/// What was last seen of each device. Unlike [ErrorLimiter], it follows a single request: the next
/// answer of a device replaces all that was known.
///
/// - Bounds: remembers at most [ErrorLimiter#MAX_DEVICES] devices, and then forgets all of them.
/// - Threads: any; never blocks.
final class Attendance {
  enum State {
    /// It has answered as a voter, or was never asked.
    PRESENT,
    /// It has answered without a vote.
    VOTELESS,
    /// It has let a grace pass.
    LATE,
    /// It has refused or broken a connection, or answered with an error.
    FAILED,
    /// It has let a timeout pass.
    HUNG
  }

  private final ConcurrentHashMap<DeviceKey, State> absent = new ConcurrentHashMap<>();

  State of(RingDevice device) {
    return absent.isEmpty()
        ? State.PRESENT
        : absent.getOrDefault(DeviceKey.of(device), State.PRESENT);
  }

  void note(RingDevice device, State seen) {
    if (seen == State.PRESENT) {
      if (!absent.isEmpty()) {
        absent.remove(DeviceKey.of(device));
      }
      return;
    }
    if (absent.size() >= ErrorLimiter.MAX_DEVICES) {
      absent.clear();
    }
    absent.merge(
        DeviceKey.of(device),
        seen,
        (before, now) -> before == State.HUNG && now == State.LATE ? before : now);
  }
}
