package org.martlet.cli.plan;

import java.math.BigDecimal;
import java.util.List;
import org.martlet.control.operator.Words;

/// How a cluster is used and repaired. Sizes are in bytes.
///
/// @param fill the share of each disk that is used
/// @param failures of one disk in a year
/// @param reactionHours from a failure until the repair begins
/// @param spreads whether a failed disk is removed from the rings, not replaced
record Assumptions(
    double fill,
    long objectSize,
    double failures,
    double reactionHours,
    boolean spreads,
    Rates rates) {
  /// What repair may use in a second.
  ///
  /// @param budget `bytes_per_second` of each machine; 0 for no limit
  /// @param requests `requests_per_second` of each machine; 0 for no limit
  /// @param disk the bytes that one reads or writes
  /// @param network the bytes that a machine receives
  /// @param seekMillis what a disk needs to get to another place
  record Rates(long budget, int requests, long disk, long network, double seekMillis) {
    double seekSeconds() {
      return seekMillis / 1000;
    }

    boolean isLimited() {
      return budget > 0 || requests > 0;
    }

    private String limits() {
      return isLimited()
          ? "Each machine may use %s and %s requests in a second. "
              .formatted(
                  budget > 0 ? Words.size(budget) : "any number of bytes",
                  requests > 0 ? Words.count(requests) : "any number of")
          : "";
    }
  }

  /// One replica of a record, with its entries in index and listing.
  static final int RECORD_BYTES = 1024;

  /// What the processors of a small machine take of the smallest replicas.
  static final int ITEMS_PER_SECOND = 3600;

  List<String> inWords() {
    return List.of(
        "Disks are %s full of objects of %s; each replica of a record takes %s."
            .formatted(Words.percent(fill), Words.size(objectSize), Words.size(RECORD_BYTES)),
        "%s of the disks fail in a year, independently. After %s, a failed disk is %s."
            .formatted(
                Words.percent(failures),
                Words.duration(Math.round(reactionHours * 3600)),
                spreads ? "removed, and the others take its data" : "replaced"),
        "In a second, a disk reads or writes %s, and a machine receives %s or %s items. A seek takes %s ms. %sBusy clients can slow repair down to a tenth."
            .formatted(
                Words.size(rates.disk),
                Words.size(rates.network),
                Words.count(ITEMS_PER_SECOND),
                BigDecimal.valueOf(rates.seekMillis).stripTrailingZeros().toPlainString(),
                rates.limits()),
        "A loss is that of any object at all. A disk counts as lost until its repair ends.",
        "Not counted: failures with a common cause (a machine, a batch of disks, fire), unreadable sectors, defects and mistakes. They matter more than any tiny chance here: keep backups.");
  }
}
