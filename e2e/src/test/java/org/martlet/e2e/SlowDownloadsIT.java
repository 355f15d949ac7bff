package org.martlet.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients that stop reading keep the buffers into which the proxy has read from storage servers.
@Tag("resources")
class SlowDownloadsIT {
  /// The proxy's memory is enough for this many with short reads, but not with long ones.
  private static final int CLIENTS = 110;

  private static final String MEMORY = "-XX:MaxDirectMemorySize=64m -XX:ActiveProcessorCount=2";

  /// More than the kernel keeps for a connection.
  private static final int SIZE = 32 << 20;

  @Test
  void theProxyReadsLessAtOnceBeforeItsMemoryIsUsedUp(@TempDir Path work) throws IOException {
    Map<String, String> environment =
        Map.of("MARTLET_JVM_OPTS", MartletProcess.QUICK_START + " " + MEMORY);
    try (NodeCluster cluster = NodeCluster.start(work, 3, environment);
        Closer sockets = Closer.create()) {
      SwiftClient client = cluster.client();
      client.createContainer("c");
      assertThat(client.put("/c/o", new byte[SIZE]).statusCode()).isEqualTo(201);

      for (int i = 0; i < CLIENTS; i++) {
        beginDownload(client, sockets.register(new Socket()));
      }

      assertThat(client.get("/c/o").body().length).isEqualTo(SIZE);
      assertThat(cluster.process("proxy").output()).doesNotContain("no direct memory is left");
    }
  }

  private static void beginDownload(SwiftClient client, Socket socket) throws IOException {
    URI target = URI.create(client.storageUrl() + "/c/o");
    socket.setReceiveBufferSize(65_536);
    socket.setSoTimeout(60_000);
    socket.connect(new InetSocketAddress(target.getHost(), target.getPort()));
    String head =
        "GET %s HTTP/1.1\r\nHost: h\r\nX-Auth-Token: %s\r\n\r\n"
            .formatted(target.getRawPath(), client.token());
    socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
    assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
    socket.getInputStream().skipNBytes(1 << 20);
  }
}
