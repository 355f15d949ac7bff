package org.martlet.objectserver.server.device;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.martlet.common.http.Refused;
import org.martlet.common.runtime.DeviceLane;

/// The threads of one device. Blobs are written on threads of their own: their syncs take long, and
/// a few uploads would leave no thread for reads.
///
/// @param requests for all but the writing of blobs
public record Lanes(DeviceLane requests, DeviceLane blobs) {
  /// @param limits of each lane
  public static Lanes of(String device, DeviceLane.Limits limits, LongSupplier nanos) {
    return new Lanes(
        new DeviceLane("object-" + device, limits, nanos, Lanes::busy),
        new DeviceLane("blobs-" + device, limits, nanos, Lanes::busy));
  }

  private static Refused busy() {
    return new Refused(503, "The device is busy");
  }

  /// The lane that admits a body: the one that would write it, so that it refuses more work when it
  /// is behind.
  public DeviceLane admitting(boolean isSmall) {
    return isSmall ? requests : blobs;
  }

  public void refuseOverdue() {
    requests.refuseOverdue();
    blobs.refuseOverdue();
  }

  /// How many pieces of work wait for a thread.
  public int depth() {
    return requests.depth() + blobs.depth();
  }

  /// @return whether all threads have ended, see [DeviceLane#close]
  public boolean close(Duration limit) {
    boolean hasEnded = requests.close(limit);
    return blobs.close(hasEnded ? limit : Duration.ZERO) && hasEnded;
  }
}
