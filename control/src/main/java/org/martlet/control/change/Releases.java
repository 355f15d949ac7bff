package org.martlet.control.change;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.recon.NodeReport;

/// Which servers are not upgraded yet. The newest disk format that a server knows tells its
/// release.
final class Releases {

  private Releases() {}

  /// The storage servers that do not say that they know a disk format.
  static List<Endpoint> before(int format, NodeClient client, Collection<Endpoint> servers) {
    return before(format, Reports.of(client, servers, NodeReport.PATH, NodeReport.class));
  }

  static List<Endpoint> before(int format, Map<Endpoint, Optional<NodeReport>> reports) {
    return reports.entrySet().stream()
        .filter(node -> node.getValue().map(NodeReport::knownFormat).orElse(0) < format)
        .map(Map.Entry::getKey)
        .toList();
  }
}
