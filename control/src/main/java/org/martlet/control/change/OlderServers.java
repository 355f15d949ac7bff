package org.martlet.control.change;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.device.DeviceIdentity;
import org.martlet.common.http.Endpoint;
import org.martlet.control.api.Feature;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.jobs.JobsPage;
import org.martlet.control.recon.NodeReport;
import org.martlet.control.recon.ProxyPage;
import org.martlet.control.status.StorageNodes;

/// Finds the servers that keep a [Feature] from being used.
///
/// - Threads: any; blocks.
public record OlderServers(Cluster cluster, NodeClient client) {
  /// The last generation that does not name itself. Its proxies are the first to list jobs.
  private static final int UNNAMED = 4;

  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /// Servers that do not answer do not count: a machine that is down must not keep an operator from
  /// locking somebody out.
  ///
  /// @return why it cannot be used now; empty if it can
  public Optional<String> refusal(Feature feature) {
    StorageNodes nodes = new StorageNodes(cluster, PATIENCE, client);
    List<Endpoint> older = new ArrayList<>();
    if (cluster.signs()) {
      older.addAll(proxiesBefore(feature.generation(), nodes));
    }
    if (feature.concernsStorage()) {
      nodes
          .ask(
              nodes.objectServers(),
              "GET",
              NodeReport.PATH,
              StorageNodes.Reader.lenient(NodeReport.class))
          .forEach(
              (server, reply) -> {
                if (reply.message() != null && generation(reply.message()) < feature.generation()) {
                  older.add(server);
                }
              });
    }
    return older.isEmpty()
        ? Optional.empty()
        : Optional.of(feature.refusal(older.stream().map(Endpoint::toString).toList()));
  }

  private static int generation(NodeReport node) {
    return Math.max(
        node.generation(), node.knownFormat() >= DeviceIdentity.SCALE_FORMAT ? UNNAMED : 0);
  }

  private List<Endpoint> proxiesBefore(int generation, StorageNodes nodes) {
    List<Endpoint> older = new ArrayList<>();
    nodes
        .ask(
            cluster.proxies(),
            "GET",
            ProxyPage.PATH,
            StorageNodes.Reader.lenient(ProxyPage.Report.class))
        .forEach(
            (proxy, reply) -> {
              ProxyPage.Report told = reply.message();
              if (told == null ? isUnknownPath(reply) : told.generation() < generation) {
                older.add(proxy);
              }
            });
    if (generation <= UNNAMED && !older.isEmpty()) {
      nodes
          .ask(List.copyOf(older), "GET", JobsPage.PATH, (question, json) -> json)
          .forEach(
              (proxy, reply) -> {
                if (reply.message() != null) {
                  older.remove(proxy);
                }
              });
    }
    return older;
  }

  /// A proxy without the page takes the request for a client's.
  private static boolean isUnknownPath(StorageNodes.Reply<?> reply) {
    return List.of(400, 404, 412).contains(reply.status());
  }
}
