package org.martlet.cli.bench;

import java.util.List;
import java.util.Optional;
import org.martlet.control.bench.DiskSpeed;
import org.martlet.control.bench.LinkSpeed;

/// The output of `martlet bench --json`.
///
/// @param faults what could not be measured or removed
/// @param slowest a sentence for people; empty if too little was measured
record BenchReport(
    List<DiskRow> disks,
    List<LinkRow> links,
    List<Load> requests,
    List<String> faults,
    Optional<String> slowest) {
  /// @param fast whether it has only indexes and listings
  record DiskRow(String server, String name, boolean hardDisk, boolean fast, DiskSpeed speed) {}

  record LinkRow(String from, String to, LinkSpeed speed) {}

  /// Requests of one kind.
  record Load(
      String method,
      int objectBytes,
      int clients,
      long bytesPerSecond,
      long medianMicros,
      long p99Micros) {}
}
