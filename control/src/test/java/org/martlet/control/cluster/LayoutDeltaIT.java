package org.martlet.control.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.ring.RingSeal;
import org.martlet.control.change.SimulatedMachines;
import org.martlet.control.layout.DiskDrop;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.Steps;

/// A real server gets the drop of a disk as a delta.
class LayoutDeltaIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Layout BASE = SimulatedMachines.replicated(20, 6);

  private static Layout without(String disk) {
    Layout marked = new DiskDrop(new Endpoint("m2", 6200), disk).marked(BASE);
    return Steps.next(marked, Instant.parse("2026-02-01T00:00:00Z"))
        .orElseThrow()
        .withRevision(BASE.revision() + 1);
  }

  @Test
  void itTakesOnlyASealedDeltaFromItsOwnCopy(@TempDir Path directory) throws Exception {
    Cluster cluster = new SimulatedMachines(directory, BASE).cluster;
    RingSeal seal = cluster.ringSeal();
    Layout next = without("d1");
    SealedLayout delta = SealedLayout.since(BASE, next, seal);
    assertThat(delta.content().length).isLessThan(LayoutFormat.write(next).length / 2);

    try (EventLoops loops = TestLoops.start(1);
        LayoutPage page = new LayoutPage(cluster, cluster.signature(InstantSource.system()));
        HttpServer server =
            HttpServer.start(
                HttpServerConfig.on("127.0.0.1", 0),
                loops,
                page.beforeService(
                    other -> CompletableFuture.completedFuture(Response.empty(404))));
        NodeClient client = new NodeClient(cluster, PATIENCE)) {
      assertThat(patch(client, server, SealedLayout.since(BASE, next, RingSeal.none())))
          .isEqualTo(422);
      assertThat(patch(client, server, SealedLayout.since(without("d2"), next, seal)))
          .isEqualTo(422);
      assertThat(cluster.layout().orElseThrow().revision()).isEqualTo(BASE.revision());

      assertThat(patch(client, server, delta)).isEqualTo(204);
      assertThat(LayoutFormat.write(cluster.layout().orElseThrow()))
          .isEqualTo(LayoutFormat.write(next));
      assertThat(cluster.containerRing().current().devices()).hasSize(119);
      assertThat(patch(client, server, delta)).isEqualTo(412);
    }
  }

  private static int patch(NodeClient client, HttpServer server, SealedLayout delta) {
    String target = LayoutPage.COPY + "?" + LayoutPage.REVISION + BASE.revision();
    Endpoint to = new Endpoint("127.0.0.1", server.port());
    return NodeClient.reply(
            client.send(to, "PATCH", target, delta.headers(), delta.content()),
            System.nanoTime() + PATIENCE.toNanos(),
            1 << 16)
        .status();
  }
}
