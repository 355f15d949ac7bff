package org.martlet.replicator.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendSignature;

/// Reads the room of a device from the report of its server.
class ScanNotesIT {
  private static final byte[] SECRET = "sixteen bytes and more".getBytes(UTF_8);

  @ParameterizedTest
  @CsvSource({"online, true", "low_space, false", "full, false"})
  void anotherDiskWithoutAStoreDoesNotMatter(String state, boolean hasRoom) throws Exception {
    String report =
        """
        {"devices": [{"device": "d2", "state": "missing"}, {"device": "d1", "state": "%s"}]}""";

    assertThat(hasRoom(report.formatted(state))).isEqualTo(hasRoom);
  }

  @Test
  void aReportThatIsNoJsonIsAFault() {
    assertThatThrownBy(() -> hasRoom("<html>")).isInstanceOf(ReplicaFault.class);
  }

  private static boolean hasRoom(String report) throws IOException, ReplicaFault {
    Duration patience = Duration.ofSeconds(30);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        EventLoops loops = TestLoops.start(1);
        NettyHttpClient client = new NettyHttpClient(loops, HttpClientConfig.DEFAULT);
        HttpServer server =
            HttpServer.start(
                HttpServerConfig.on("127.0.0.1", 0),
                loops,
                BlockingHandlers.on(
                    threads,
                    request ->
                        new Response(200, new Headers(), Body.of(report.getBytes(UTF_8)))))) {
      CallEnvironment wire =
          new CallEnvironment(
              client,
              BackendSignature.with(SECRET, InstantSource.system()),
              new Timeouts(patience, patience, patience),
              Budget.unlimited());
      return ScanNotes.over(new DeviceCalls(wire, new Endpoint("127.0.0.1", server.port()), "d1"))
          .hasRoom();
    }
  }
}
