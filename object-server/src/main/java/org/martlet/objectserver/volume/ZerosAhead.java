package org.martlet.objectserver.volume;

import java.nio.ByteBuffer;
import org.martlet.common.disk.DiskFault;
import org.martlet.common.disk.DiskFile;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.disk.DiskKind;

/// Keeps zeros behind the last record of a volume while its groups are small. A sync of a group
/// that overwrites them need not store a new size of the file, and so takes half the time. Large
/// groups get none, because each byte would be written twice.
///
/// A hard disk writes a MiB in less time than it takes to store a size. So there, *small* grows
/// with the volume up to that.
///
/// - Invariant: only the newest volume has them. After a crash they are cut off as a torn end.
/// - Threads: the committer's only.
final class ZerosAhead {
  static final int SMALL_GROUP = 32 << 10;
  static final int GROUPS_IN_A_ROW = 8;
  private static final int SMALL_GROUP_OF_HDD = 1 << 20;
  private static final int GROUPS_AHEAD = 4;

  private static final ByteBuffer ZEROS = ByteBuffer.allocate(128 << 10).asReadOnlyBuffer();

  /// Smaller volumes are for devices so small that the zeros would take the reserve for deletions.
  private static final int SMALLEST_VOLUME = 256 << 10;

  private final long limit;
  private final int smallAtMost;
  private int smallGroups;
  private long mostAhead = Long.MAX_VALUE;

  /// No zeros lie behind this offset.
  private long until;

  /// @param limit of a volume's bytes
  ZerosAhead(long limit, DiskKind kind) {
    this.smallAtMost = kind == DiskKind.HDD ? SMALL_GROUP_OF_HDD : SMALL_GROUP;
    this.limit = limit < SMALLEST_VOLUME ? 0 : limit;
  }

  void limitTo(long bytes) {
    mostAhead = Math.max(0, bytes);
  }

  /// Call this when a group is written, before its sync.
  void follow(DiskFile file, long groupStart, long end) throws DiskFault {
    long small = Math.clamp(end / 2 / GROUPS_AHEAD, SMALL_GROUP, smallAtMost);
    smallGroups = end - groupStart > small ? 0 : Math.min(smallGroups + 1, GROUPS_IN_A_ROW);
    if (smallGroups < GROUPS_IN_A_ROW || end <= until || end >= limit) {
      return;
    }
    until = Math.min(end + Math.min(GROUPS_AHEAD * small, mostAhead), limit);
    try {
      for (long at = end; at < until; at += ZEROS.capacity()) {
        file.write(ZEROS.slice(0, (int) Math.min(ZEROS.capacity(), until - at)), at);
      }
    } catch (DiskFull e) {
      // The group itself fits, and may be a deletion that frees space.
      smallGroups = 0;
    }
  }

  /// Removes them durably.
  void cut(DiskFile file, long end) throws DiskFault {
    if (until > end) {
      file.truncate(end);
      file.force(true);
    }
    until = 0;
  }
}
