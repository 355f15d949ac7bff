package org.martlet.control.device;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.common.disk.Disk;
import org.martlet.common.disk.DiskSpace;
import org.martlet.common.disk.ReserveFiles;

/// Sees to it that the databases of one device find room: it keeps the [ReserveFiles] whole, gives it up
/// for an opening, and decides when a device that has run out of space gets another one.
///
/// - Time is counted in the looks of the [DeviceSlot], about one a second.
/// - Threads: one at a time; blocks on the disk.
final class WorkingSpace {
  private static final long WANTED_BYTES = 3 << 19;
  private static final long LEAST_BYTES = 512 << 10;
  private static final int LOOKS_BETWEEN_TRIES = 60;

  private final Disk disk;
  private DiskSpace atLastTry = new DiskSpace(0, 0);
  private int looksUntilTry;
  private int looksUntilRefill;

  WorkingSpace(Disk disk) {
    this.disk = disk;
  }

  /// Objects and listings are opened at the same time, so this makes room for both.
  void beforeOpening(Path device) {
    new ReserveFiles(disk, device).release(0, WANTED_BYTES, 2 * DiskSpace.WORKING_INODES);
    keep(device);
  }

  /// Call this at each look while the device works.
  void keep(Path device) {
    looksUntilTry = Math.max(0, looksUntilTry - 1);
    if (--looksUntilRefill <= 0) {
      looksUntilRefill = LOOKS_BETWEEN_TRIES;
      new ReserveFiles(disk, device).refill();
    }
  }

  /// Call this at each look while the device awaits space. An opening interrupts its reads, so one
  /// that has not helped is repeated only after a while, or with twice the room.
  boolean isWorthOpening(Path device) {
    looksUntilRefill = LOOKS_BETWEEN_TRIES;
    ReserveFiles reserveFiles = new ReserveFiles(disk, device);
    reserveFiles.release(0, WANTED_BYTES, 2 * DiskSpace.WORKING_INODES);
    DiskSpace now;
    try {
      now = disk.space(device);
    } catch (IOException noticedByTheSlot) {
      return false;
    }
    boolean hasGrown =
        now.writable() / 2 > atLastTry.writable() || now.freeInodes() / 2 > atLastTry.freeInodes();
    if ((--looksUntilTry > 0 && !hasGrown)
        || now.writable() < LEAST_BYTES
        || !now.hasInodes(DiskSpace.WORKING_INODES)) {
      return false;
    }
    // The database may need more than usual, and a full quota need not show as used space.
    reserveFiles.release(ReserveFiles.FILES / 4, 0, 0);
    atLastTry = now;
    looksUntilTry = LOOKS_BETWEEN_TRIES;
    return true;
  }
}
