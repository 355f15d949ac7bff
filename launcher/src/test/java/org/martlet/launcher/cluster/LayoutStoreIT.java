package org.martlet.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.launcher.machine.Home;
import org.martlet.launcher.machine.Network;
import org.martlet.launcher.serve.Setup;

class LayoutStoreIT {
  /// No other test uses it.
  private static final String ADDRESS = "127.0.2.22";

  @Test
  void serversOfAnOlderReleaseAreNotTakenForDeadOnes(@TempDir Path work) throws IOException {
    HttpHandler older =
        server -> CompletableFuture.completedFuture(Response.text(400, "Invalid path"));
    try (EventLoops loops = TestLoops.start(1);
        HttpServer server = HttpServer.start(HttpServerConfig.on(ADDRESS, 0), loops, older)) {
      Home home = new Home(work.resolve("home"));
      Network.Ports ports = new Network.Ports(1280, 1290, server.port());
      Network network = new Network(ADDRESS, ADDRESS, ports, Network.Https.OFF);
      Setup.found(home, network, Optional.empty(), List.of(work.resolve("d1")));
      Cluster cluster = ServerFiles.cluster(home.clusterFile());
      try (NodeClient client = new NodeClient(cluster, Duration.ofSeconds(30))) {
        assertThatThrownBy(new LayoutStore(cluster, client)::read)
            .hasMessageContainingAll(ADDRESS, "older release")
            .hasMessageNotContaining("--force");
      }
    }
  }
}
