package org.martlet.control.api;

import java.io.IOException;
import java.util.List;
import org.martlet.common.json.Lenient;
import org.martlet.control.status.ClusterStatus;

/// The parts of a [ClusterStatus] that the admin APIs read from its JSON.
public record StatusExcerpt(
    boolean healthy,
    List<ClusterStatus.Node> nodes,
    List<ClusterStatus.Proxy> proxies,
    List<ClusterStatus.Device> devices,
    List<ClusterStatus.Service> services) {
  /// @throws IOException with the reason as a text, if no server answers
  public static StatusExcerpt of(ClusterFacts cluster) throws IOException {
    return Lenient.read(cluster.status(), StatusExcerpt.class);
  }
}
