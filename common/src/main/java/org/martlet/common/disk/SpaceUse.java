package org.martlet.common.disk;

/// What a write is for, which decides how much of a device's reserve it may take. Each use stops
/// where the later ones still have room, so no flood of one kind can shut out a later kind.
///
/// - Source: `docs/adr/0037-full-is-an-ordinary-state.md`.
public enum SpaceUse {
  /// The bodies of tenants. They stop at the reserve.
  DATA,

  /// The small writes of tenants, such as settings, tags, delete markers and rows. They stop
  /// halfway between the reserve and the hard reserve.
  METADATA,

  /// Keys, policies, and steps that a read needs. They go three quarters of that way.
  SERVICE,

  /// Revocations, and the steps before parts or a lockable version are deleted. They go seven
  /// eighths of that way. Tenants can repeat them, but each repetition replaces a record, so
  /// compaction gets that space back.
  CLEANUP,

  /// Deletions of something that is there, and compaction. They stop at the hard reserve.
  DELETION,

  /// The cluster's record and users, which only operators write. They may take half of the hard
  /// reserve.
  CLUSTER;

  /// The one of both that may take more.
  public SpaceUse orMore(SpaceUse other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /// The bytes that must stay free, given both reserves in bytes.
  long floor(long reserve, long hard) {
    return switch (this) {
      case DATA -> reserve;
      case METADATA -> hard + (reserve - hard) / 2;
      case SERVICE -> hard + (reserve - hard) / 4;
      case CLEANUP -> hard + (reserve - hard) / 8;
      case DELETION -> hard;
      case CLUSTER -> hard / 2;
    };
  }
}
