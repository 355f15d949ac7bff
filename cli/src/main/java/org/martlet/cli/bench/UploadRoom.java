package org.martlet.cli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.bench.SpareSpace;
import org.martlet.control.change.Reports;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.recon.NodeReport.Usage;

/// What a benchmark's uploads may take on all disks together. Overwritten ones count, too: their
/// space returns later.
final class UploadRoom {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private UploadRoom() {}

  /// Asks the servers of the default policy.
  static long of(Cluster cluster) throws IOException {
    Map<Endpoint, List<String>> disks =
        cluster.bodyRing(cluster.policies().byDefault()).current().devices().stream()
            .filter(device -> device.weight() > 0)
            .collect(
                Collectors.groupingBy(
                    device -> new Endpoint(device.ip(), device.port()),
                    Collectors.mapping(RingDevice::device, Collectors.toList())));
    try (NodeClient client = new NodeClient(cluster, PATIENCE)) {
      return of(
          disks,
          Reports.of(
              client, disks.keySet(), "/recon/diskusage", json -> Json.read(json, Usage[].class)));
    }
  }

  /// Each disk gets about as much as the fullest. Disks that are away get nothing.
  ///
  /// @throws IOException if a disk is nearly full, or none is known
  static long of(Map<Endpoint, List<String>> disks, Map<Endpoint, Optional<Usage[]>> reports)
      throws IOException {
    LongSummaryStatistics spare = new LongSummaryStatistics();
    for (Map.Entry<Endpoint, List<String>> server : disks.entrySet()) {
      for (Usage usage :
          reports.getOrDefault(server.getKey(), Optional.empty()).orElse(new Usage[0])) {
        if (usage.sizeBytes() > 0 && server.getValue().contains(usage.device())) {
          spare.accept(spareOf(server.getKey(), usage));
        }
      }
    }
    if (spare.getCount() == 0) {
      throw new IOException("no server tells its free space; see martlet status");
    }
    return spare.getMin() * spare.getCount();
  }

  private static long spareOf(Endpoint server, Usage usage) throws IOException {
    try {
      return SpareSpace.of(usage.freeBytes(), usage.sizeBytes());
    } catch (IOException e) {
      throw new IOException("disk " + usage.device() + " of " + server + ": " + e.getMessage(), e);
    }
  }
}
