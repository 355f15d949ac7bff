package org.martlet.objectserver.server.device;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.martlet.common.budget.DiskBudget;
import org.martlet.common.budget.Priority;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.DeviceLane;

/// The threads of one device. Blobs are written on threads of their own: their syncs take long, and
/// a few uploads would leave no thread for reads. So is repair, which may use the whole disk when
/// the first client comes.
///
/// @param requests for all but the writing of blobs
/// @param repair for all that repair does; it takes the place of the other two, see [#of(Priority)]
public record Lanes(DeviceLane requests, DeviceLane blobs, DeviceLane repair, DiskBudget budget) {
  /// An admitted request of repair is refused only if its disk hangs.
  private static final Duration REPAIR_WAIT = Duration.ofSeconds(10);

  /// @param limits of each lane
  public static Lanes of(
      String device, DeviceLane.Limits limits, LongSupplier nanos, DiskBudget budget) {
    var ofRepair = new DeviceLane.Limits(2 * limits.threads(), limits.queue(), REPAIR_WAIT);
    return new Lanes(
        new DeviceLane("object-" + device, limits, nanos, Lanes::busy),
        new DeviceLane("blobs-" + device, limits, nanos, Lanes::busy),
        new DeviceLane("repair-" + device, ofRepair, nanos, Lanes::busy),
        budget);
  }

  /// The lanes for the work of one request.
  public Lanes of(Priority priority) {
    boolean isRepair = priority == Priority.REPAIR;
    return new Lanes(
        budget.paced(isRepair ? repair : requests, priority),
        budget.paced(isRepair ? repair : blobs, priority),
        repair,
        budget);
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
    repair.refuseOverdue();
  }

  /// How many pieces of work wait for a thread that clients use.
  public int depth() {
    return requests.depth() + blobs.depth();
  }

  /// @return whether all threads have ended, see [DeviceLane#close]
  public boolean close(Duration limit) {
    boolean haveEnded = true;
    for (DeviceLane lane : List.of(requests, blobs, repair)) {
      haveEnded &= lane.close(haveEnded ? limit : Duration.ZERO);
    }
    return haveEnded;
  }
}
