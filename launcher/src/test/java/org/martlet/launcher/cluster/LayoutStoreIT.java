package org.martlet.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.LayoutPage;
import org.martlet.control.cluster.LayoutRescue;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Readdressing;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.Network;
import org.martlet.launcher.serve.Setup;

class LayoutStoreIT {
  /// No other test uses it.
  private static final String ADDRESS = "127.0.2.22";

  @Test
  void aRescueDoesNotGoAroundAMajorityThatRefuses(@TempDir Path work) throws IOException {
    HttpHandler full =
        server ->
            CompletableFuture.completedFuture(
                Response.empty(
                    server.request().rawPath().equals(LayoutPage.STORED) ? LayoutPage.FULL : 204));
    try (EventLoops loops = TestLoops.start(1);
        HttpServer server = HttpServer.start(HttpServerConfig.on(ADDRESS, 0), loops, full)) {
      Cluster cluster = found(work, server);
      Layout before = cluster.layout().orElseThrow();
      Endpoint machine = before.members().getFirst().endpoint();
      Readdressing move = new Readdressing(Map.of(ADDRESS, "127.0.2.23"));
      try (NodeClient client = new NodeClient(cluster, Duration.ofSeconds(30))) {
        LayoutRescue rescue = new LayoutRescue(cluster, client, List.of(machine));
        assertThatThrownBy(() -> rescue.change(move::applyTo, member -> true, ""))
            .hasMessageContaining("full");
        assertThat(cluster.layoutCopy().reload().orElseThrow().revision())
            .isEqualTo(before.revision());
      }
    }
  }

  private static Cluster found(Path work, HttpServer server) throws IOException {
    Home home = new Home(work.resolve("home"));
    Network.Ports ports = new Network.Ports(1280, 1290, server.port());
    Network network = new Network(ADDRESS, ADDRESS, ports, Network.Https.OFF);
    Setup.found(home, network, Optional.empty(), List.of(work.resolve("d1")));
    return ServerFiles.cluster(home.clusterFile());
  }
}
