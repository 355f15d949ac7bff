package org.martlet.replicator.fragment;

import java.util.List;
import org.martlet.common.fragment.BodyReferences.Verdict;

/// Whether a record names a body. This decides about work and alarms only, never about removal.
enum Liveness {
  NAMED,
  /// Its upload may still commit a record.
  PENDING,
  GARBAGE,
  /// Too few of the record's devices answer, or they are unsure.
  UNKNOWN;

  /// @param verdicts of those primaries of the record that have answered
  /// @param mayCommit whether the time for the record has not run out
  static Liveness of(List<Verdict> verdicts, int primaries, boolean mayCommit) {
    if (verdicts.contains(Verdict.NAMED)) {
      return NAMED;
    }
    if (verdicts.stream().filter(Verdict::denies).count() > primaries / 2) {
      return GARBAGE;
    }
    return mayCommit && verdicts.size() > primaries / 2 ? PENDING : UNKNOWN;
  }

  /// In doubt, a body is repaired.
  boolean deservesRepair() {
    return this == NAMED || this == UNKNOWN;
  }
}
