package org.martlet.control.ring;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.ring.RingInbox;
import org.martlet.common.ring.RingSeal;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.cluster.RingPage;

/// A server over loopback that only has rings.
public record RingNode(HttpServer server, RingInbox inbox) {
  static final List<String> NAMES = List.of("account", "container", "object");

  /// @param rings the directory with its ring files
  public static RingNode start(EventLoops loops, Path rings, String secret) throws IOException {
    RingSeal seal = RingSeal.with(secret.getBytes(US_ASCII));
    Map<String, RingWatcher> watchers = new HashMap<>();
    for (String name : NAMES) {
      watchers.put(name, RingWatcher.open(rings.resolve(name + ".ring.gz")));
    }
    RingInbox inbox = new RingInbox(new TreeMap<>(watchers), seal);
    RingPage page =
        new RingPage(
            inbox,
            seal,
            BackendSignature.with(secret.getBytes(US_ASCII), InstantSource.system()),
            UUID.randomUUID(),
            Runnable::run);
    return new RingNode(
        HttpServer.start(
            HttpServerConfig.on("127.0.0.1", 0),
            loops,
            page.beforeService(
                request ->
                    CompletableFuture.completedFuture(Response.text(404, "nothing of that name"))),
            ServerMeters.unseen(),
            InstantSource.system()),
        inbox);
  }

  public RingHolder ring(String name) {
    return inbox.rings().get(name).holder();
  }

  public long version(String name) {
    return ring(name).current().version();
  }

  public String address() {
    return "127.0.0.1:" + server.port();
  }
}
