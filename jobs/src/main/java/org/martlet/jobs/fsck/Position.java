package org.martlet.jobs.fsck;

/// The last item that a check has passed.
///
/// @param policy of records and fragments
/// @param place the account of a row, or the device of a bucket or a fragment
/// @param name of a record, a row or a fragment; empty before the first
record Position(
    Phase phase, int policy, String place, String container, String name, String version) {
  /// Reading records finds damage, and rows then give it a name.
  enum Phase {
    RECORDS,
    BUCKETS,
    ROWS,
    FRAGMENTS,
    END
  }

  static Position before(Phase phase) {
    return new Position(phase, 0, "", "", "", "");
  }
}
