package org.martlet.common.disk;

/// The space on a file system, in bytes and inodes.
///
/// @param usable how much this process may still write, without the reserve for root
/// @param total the size of the file system
/// @param privileged how much more it may write because it runs as root
/// @param inodes all of them; 0 if the file system has no limit, or does not tell it
public record DiskSpace(long usable, long total, long privileged, long freeInodes, long inodes) {
  /// A flush of a database, or a new volume, needs fewer inodes than this.
  public static final int WORKING_INODES = 16;

  private static final int LEAST_INODE_RESERVE = 128;
  private static final int MOST_INODE_RESERVE = 4096;

  public DiskSpace {
    if (usable < 0 || total < 0) {
      throw new IllegalArgumentException("negative space: " + usable + " of " + total);
    }
  }

  /// Describes a file system without a limit of inodes.
  public DiskSpace(long usable, long total) {
    this(usable, total, 0, 0, 0);
  }

  /// All bytes that this process can still write.
  public long writable() {
    return usable + privileged;
  }

  /// Whether at least so many files can be created.
  public boolean hasInodes(long count) {
    return inodes == 0 || freeInodes >= count;
  }

  /// The inodes that bodies must leave to volumes and databases.
  long inodeReserve() {
    return Math.clamp(inodes / 100, Math.min(LEAST_INODE_RESERVE, inodes / 4), MOST_INODE_RESERVE);
  }

  /// Whether the inodes have reached their reserve, or nearly so: databases take and return some
  /// all the time.
  public boolean isLowOnInodes() {
    return !hasInodes(inodeReserve() + WORKING_INODES);
  }
}
