package org.martlet.control.status;

/// The kinds of problems that `martlet status` reports. Their names are `kind` in its JSON, so they
/// stay. For each kind, a test in `org.martlet.e2e.remedies` causes the problem and carries out the
/// printed remedy.
public enum Problem {
  // Machines
  MACHINE_DOWN,
  MOST_MACHINES_DOWN,
  NOT_READY,
  NO_REPORT,
  CERTIFICATE_REFUSED,
  CLOCK_OFF,
  OTHER_SECRET,
  OTHER_SECRET_HERE,

  // Disks that do not serve
  DISK_EMPTY,
  DISK_NOT_MOUNTED,
  DISK_MISSING,
  DISK_HUNG,
  DISK_OPENING,
  DISK_REFUSED,
  DISK_OFFLINE,

  // Disks that serve
  DISK_IN_DOUBT,
  DISK_ERRORS,
  AUDIT_ALARM,
  NO_VOTE,
  SHARED_FILE_SYSTEM,

  // Space
  DISK_FILLS_UP,
  DISK_NEARLY_FULL,
  DISK_FULL,

  // Objects
  OBJECTS_DAMAGED,
  OBJECTS_LOST,
  QUARANTINE,

  // Listings
  LISTINGS_OPENING,
  LISTINGS_IMPAIRED,
  LISTINGS_MOVED_ASIDE,
  LISTINGS_LATE,

  // Rings
  RING_DIFFERS,
  RING_OLD,
  RING_UNKNOWN,
  RING_DIFFERS_HERE,
  RING_NEWER_HERE,
  RING_OLDER_HERE,
  CHANGES_PENDING,
  DATA_MOVING,

  // Replication and the other background services
  REPLICATION_PAUSED,
  PEER_UNREACHABLE,
  PEER_MISSED,
  PASS_FAILS,
  PASS_OVERDUE,
  RECORDS_HELD,
  SERVICE_ERRORS,
  JOB_PAUSED,
  JOB_FAILED,
  IMPORT_OPEN,
  MIRROR_BEHIND,
  MIRROR_BROKEN,
  MIRROR_INCOMPLETE,
  MIRROR_SOURCE_SILENT,
  NO_MAJORITY,

  // Erasure coding
  BODIES_UNREADABLE,
  FRAGMENTS_MISSING,
  FRAGMENTS_CROWDED,
  RECORDS_CROWDED,
  TOO_FEW_REPLICAS,

  // Encryption
  KEY_UNAVAILABLE,
  ENCRYPTION_DIFFERS,
  MASTER_KEYS_DIFFER,

  // Upgrades
  MIXED_VERSIONS,
  OLDER_RELEASE,
  NOT_FINALIZED,
  OLDER_FORMAT
}
