package org.martlet.control.device;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendPath;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;

/// `POST /devices/open/<device>` and `POST /devices/close/<device>`, signed, in front of a storage
/// service: 204 when it is done, 202 if it goes on, 404 if the service has no such directory.
///
/// - Threads: any; never blocks.
public final class DevicePage {
  public static final String OPEN = "/devices/open/";
  public static final String CLOSE = "/devices/close/";

  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final DeviceWatch watch;
  private final BackendSignature signature;

  /// By path. A repeated request waits for the same attempt, and begins no other.
  private final Map<String, CompletableFuture<DeviceWatch.Outcome>> underWay =
      new ConcurrentHashMap<>();

  public DevicePage(DeviceWatch watch, BackendSignature signature) {
    this.watch = watch;
    this.signature = signature;
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      String path = server.request().rawPath();
      if (!server.request().method().equals("POST")
          || !(path.startsWith(OPEN) || path.startsWith(CLOSE))) {
        return behind.handle(server);
      }
      try {
        return answer(server, path);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
    };
  }

  private CompletableFuture<Response> answer(ServerRequest server, String path) {
    signature.check(server);
    boolean opens = path.startsWith(OPEN);
    String name = path.substring((opens ? OPEN : CLOSE).length());
    BackendPath.checkDevice(name);
    underWay.values().removeIf(CompletableFuture::isDone);
    return underWay
        .computeIfAbsent(path, asked -> opens ? watch.open(name) : watch.close(name))
        .copy()
        .completeOnTimeout(DeviceWatch.Outcome.BUSY, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(
            outcome ->
                switch (outcome) {
                  case DONE -> Response.empty(204, new Headers());
                  case BUSY -> Response.text(202, "Drive " + name + " is busy; ask again");
                  case UNKNOWN -> Response.text(404, "Drive " + name + " is not here");
                });
  }
}
