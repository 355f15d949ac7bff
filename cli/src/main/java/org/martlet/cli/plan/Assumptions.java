package org.martlet.cli.plan;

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
  /// @param budget `bytes_per_second` of each machine
  /// @param requests `requests_per_second` of each machine
  /// @param disk the bytes that one reads or writes
  /// @param network the bytes that a machine receives
  record Rates(long budget, int requests, long disk, long network) {}

  /// One replica of a record, with its entries in index and listing.
  static final int RECORD_BYTES = 1024;

  /// What replication brings to one device while clients send requests.
  static final int ITEMS_PER_SECOND = 450;

  List<String> inWords() {
    return List.of(
        "Disks are %s full of objects of %s; each replica of a record takes %s."
            .formatted(Words.percent(fill), Words.size(objectSize), Words.size(RECORD_BYTES)),
        "%s of the disks fail in a year, independently. After %s, a failed disk is %s."
            .formatted(
                Words.percent(failures),
                Words.duration(Math.round(reactionHours * 3600)),
                spreads ? "removed, and the others take its data" : "replaced"),
        "In a second, each machine repairs with %s and %s requests, and can receive %s; a disk takes %s or %s items. Busy clients can slow repair down to a tenth."
            .formatted(
                Words.size(rates.budget),
                Words.count(rates.requests),
                Words.size(rates.network),
                Words.size(rates.disk),
                ITEMS_PER_SECOND),
        "A loss is that of any object at all. A disk counts as lost until its repair ends.",
        "Not counted: failures with a common cause (a machine, a batch of disks, fire), unreadable sectors, defects and mistakes. They matter more than any tiny chance here: keep backups.");
  }
}
