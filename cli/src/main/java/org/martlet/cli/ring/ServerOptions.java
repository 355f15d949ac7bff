package org.martlet.cli.ring;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.martlet.cli.options.ClusterFile;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The cluster of a command, and servers that are not in its rings.
final class ServerOptions {
  @Mixin private ClusterFile cluster = new ClusterFile();

  @Option(
      names = "--server",
      paramLabel = "HOST:PORT",
      description = {
        "A server that is in no ring, e.g. a proxy that cluster.toml does not name. You can repeat"
            + " this option.",
        "Write http://HOST:PORT for one without TLS where storage servers use TLS."
      })
  private List<String> servers = List.of();

  Path clusterFile() {
    return cluster.path();
  }

  /// The servers from the command line.
  ///
  /// @throws org.martlet.control.operator.UserMistake if one is not a valid address
  List<Endpoint> servers() {
    return servers.stream().map(NodeClient::endpoint).toList();
  }

  /// These, and the proxies that the cluster's file names.
  List<Endpoint> servers(Cluster of) {
    return Stream.concat(of.proxies().stream(), servers().stream()).distinct().toList();
  }
}
