package org.martlet.common.disk;

/// What a write is for, which decides how much of a device's reserve it may take. Each use stops
/// where the later ones still have room, so no flood of one kind can shut out a later kind.
///
/// - Source: `docs/adr/0037-full-is-an-ordinary-state.md`.
public enum SpaceUse {
  /// The bodies of tenants. They stop at the reserve.
  DATA,

  /// The small writes of tenants, such as settings, tags and rows. They stop halfway
  /// between the reserve and the hard reserve.
  METADATA,

  /// Keys, policies, and steps that a read needs. They go three quarters of that way.
  SERVICE,

  /// The rows of listings that were lost. They go seven eighths of that way.
  REBUILD,

  /// Deletions that add a record, such as delete markers, and the settings that lead to deletions.
  /// They stop just before [#CLEANUP]. Tenants can send any number of them, so they share an
  /// [allowance][#markerAllowance] once [#METADATA] has no room.
  MARKER,

  /// Revocations, and the steps before parts, a bucket or a lockable version are deleted. They go
  /// as far as [#REBUILD], and in any case down to the last MiB. Tenants can repeat them, but each
  /// repetition replaces a record, so compaction gets that space back.
  CLEANUP,

  /// Deletions of something that is there. They go down to the hard reserve, and in any case to
  /// the last 512 KiB.
  DELETION,

  /// The cluster's record and users, which only operators write, and compaction. They may take
  /// half of what deletions leave.
  CLUSTER;

  /// A disk that another program has filled has only its [ReserveFiles], which are far less than
  /// the hard reserve of a large disk.
  private static final long LAST_BYTES = 512 << 10;

  /// The one of both that may take more.
  public SpaceUse orMore(SpaceUse other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /// Whether it is one of the ways out of a full disk, for which that gives up reserve files.
  boolean isWayOut() {
    return compareTo(MARKER) >= 0;
  }

  /// How many reserve files it must leave. The last half is for compaction and databases.
  int keptReserveFiles() {
    return ReserveFiles.FILES * (this == MARKER ? 6 : this == CLEANUP ? 5 : 4) / 8;
  }

  /// The bytes that one server gives to [#MARKER] below the floor of [#METADATA]. The servers of
  /// objects and of listings together stay above the floor of [#SERVICE], except on tiny disks.
  static long markerAllowance(long reserve, long hard) {
    return Math.max((reserve - hard) / 10, LAST_BYTES / 2);
  }

  /// How much it must leave of the room that the databases want.
  long leftToDatabases(long wanted) {
    return switch (this) {
      case DATA -> wanted;
      case METADATA -> wanted / 2;
      case SERVICE, REBUILD, MARKER, CLEANUP, DELETION, CLUSTER -> 0;
    };
  }

  /// The bytes that must stay free, given both reserves in bytes.
  long floor(long reserve, long hard) {
    return switch (this) {
      case DATA -> reserve;
      case METADATA -> hard + (reserve - hard) / 2;
      case SERVICE -> hard + (reserve - hard) / 4;
      case REBUILD -> hard + (reserve - hard) / 8;
      case MARKER -> CLEANUP.floor(reserve, hard) * 5 / 4;
      case CLEANUP -> Math.min(REBUILD.floor(reserve, hard), 2 * LAST_BYTES);
      case DELETION -> Math.min(hard, LAST_BYTES);
      case CLUSTER -> Math.min(hard, LAST_BYTES) / 2;
    };
  }
}
