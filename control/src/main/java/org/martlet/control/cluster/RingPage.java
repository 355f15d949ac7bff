package org.martlet.control.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.Json;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingFile;
import org.martlet.common.ring.RingInbox;
import org.martlet.common.ring.RingSeal;
import org.martlet.common.ring.RingWatcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A server's rings, in front of its services: `GET /rings` lists them, `GET /rings/<name>.ring.gz`
/// and `….seal` return them, and `PUT /rings/<name>.ring.gz` accepts a newer one.
///
/// - Bound: it receives one ring at a time, of at most [RingInbox#MAX_FILE_BYTES], and sends eight
///   at a time, in pieces of one shared array. It answers further requests, and those that the
///   executor rejects, with 503.
/// - Threads: any; files are read and written on the executor's.
public final class RingPage {
  private static final Logger LOG = LoggerFactory.getLogger(RingPage.class);
  private static final String ALL = "/rings";
  private static final String ONE = "/rings/";
  private static final String FILE = ".ring.gz";
  private static final String SEAL = ".ring.gz.seal";
  private static final int MAX_OUTGOING = 8;
  private static final String LATER_SECONDS = "5";

  private final RingInbox inbox;
  private final RingFiles files;
  private final BackendSignature signature;
  private final UUID instance;
  private final Executor executor;
  private final Semaphore incoming = new Semaphore(1);
  private final Semaphore outgoing = new Semaphore(MAX_OUTGOING);
  private volatile @Nullable RingMoves moves;

  /// @param instance identifies the process
  /// @param executor may block on the disk
  public RingPage(
      RingInbox inbox,
      RingSeal seal,
      BackendSignature signature,
      UUID instance,
      Executor executor) {
    this.inbox = inbox;
    this.files = new RingFiles(seal);
    this.signature = signature;
    this.instance = instance;
    this.executor = executor;
  }

  /// From now on, this process can report the data on its devices. Before that, a ring counts as
  /// settled if there is no previous one, and is never complete.
  public void reportedBy(RingMoves devices) {
    moves = devices;
  }

  /// Returns a handler for a service that only servers and operators reach: reading needs no
  /// signature.
  public HttpHandler beforeService(HttpHandler behind) {
    return server -> isOfRings(server.request()) ? answer(server, false) : behind.handle(server);
  }

  /// Returns a handler for the public port: requests without a signature are passed on to the
  /// proxy.
  public HttpHandler beforeProxy(HttpHandler behind) {
    return server ->
        isOfRings(server.request()) && server.request().headers().contains(BackendHeaders.SIGNATURE)
            ? answer(server, true)
            : behind.handle(server);
  }

  private static boolean isOfRings(Request request) {
    String path = request.rawPath();
    return path.equals(ALL) || path.startsWith(ONE);
  }

  private CompletableFuture<Response> answer(ServerRequest server, boolean signed) {
    Request request = server.request();
    try {
      boolean reads = request.method().equals("GET");
      if (!reads && !request.method().equals("PUT")) {
        throw new Refused(405, "The method is not allowed here", Headers.of("Allow", "GET, PUT"));
      }
      if (signed || !reads) {
        signature.check(server);
      }
      return reads ? read(request.rawPath()) : take(server);
    } catch (Refused refused) {
      return CompletableFuture.completedFuture(refused.response());
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(refused(e));
    }
  }

  private CompletableFuture<Response> read(String path) {
    if (path.equals(ALL)) {
      return CompletableFuture.completedFuture(answer("application/json", Json.bytes(versions())));
    }
    boolean sealWanted = path.endsWith(SEAL);
    String name = name(path, sealWanted ? SEAL : FILE);
    RingWatcher ring = Objects.requireNonNull(inbox.rings().get(name), "a known ring");
    return CompletableFuture.supplyAsync(() -> give(ring, sealWanted), executor)
        .exceptionally(RingPage::refused);
  }

  private Response give(RingWatcher ring, boolean sealWanted) {
    try {
      return sealWanted
          ? answer("text/plain", (files.seal(ring) + "\n").getBytes(UTF_8))
          : send(ring);
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /// The slowest reader decides how long a transfer takes, until its body or the connection ends.
  private Response send(RingWatcher ring) throws IOException {
    if (!outgoing.tryAcquire()) {
      throw later("Other servers are fetching rings");
    }
    boolean sent = false;
    try {
      Body body = Bodies.sliced(files.content(ring), outgoing::release);
      sent = true;
      return new Response(200, Headers.of("Content-Type", "application/gzip"), body);
    } finally {
      if (!sent) {
        outgoing.release();
      }
    }
  }

  private static Response answer(String type, byte[] body) {
    return new Response(200, Headers.of("Content-Type", type), Body.of(body));
  }

  private RingVersions versions() {
    Map<String, RingVersions.State> rings = new LinkedHashMap<>();
    inbox.rings().forEach((name, watcher) -> rings.put(name, state(name, watcher)));
    return new RingVersions(instance.toString(), rings);
  }

  private RingVersions.State state(String name, RingWatcher watcher) {
    RingFile.Loaded loaded = watcher.loaded();
    Ring ring = loaded.ring();
    // Read after the version, so that a ring that arrives in the meantime does not count as
    // settled.
    RingMoves known = moves;
    // Asked before and after `complete`, which a pass may change in between.
    boolean held = known != null && known.holds(name, ring.version());
    return new RingVersions.State(
        ring.version(),
        loaded.md5(),
        ring.partPower(),
        ring.devices().size(),
        watcher.holder().moving().isEmpty()
            || (known != null && known.hasSettled(name, ring.version())),
        known != null && known.isComplete(name, ring.version()),
        held || (known != null && known.holds(name, ring.version())));
  }

  /// @return the name of a ring that this server has
  private String name(String path, String end) {
    String file = path.startsWith(ONE) ? path.substring(ONE.length()) : "";
    String name = file.endsWith(end) ? file.substring(0, file.length() - end.length()) : "";
    if (!inbox.rings().containsKey(name)) {
      throw new Refused(404, "No such ring; there are " + inbox.rings().keySet());
    }
    return name;
  }

  private CompletableFuture<Response> take(ServerRequest server) {
    Request request = server.request();
    String name = name(request.rawPath(), FILE);
    String line = request.headers().getOr(BackendHeaders.RING_SEAL, "");
    if (server.declaredLength() > RingInbox.MAX_FILE_BYTES) {
      throw new Refused(413, "A ring file has at most " + RingInbox.MAX_FILE_BYTES + " bytes");
    }
    if (!incoming.tryAcquire()) {
      throw later("Another ring is being received");
    }
    return Bodies.readAll(request.body(), RingInbox.MAX_FILE_BYTES)
        .thenApplyAsync(file -> take(name, file, line), executor)
        .exceptionally(RingPage::refused)
        .whenComplete((response, failure) -> incoming.release());
  }

  private Response take(String name, byte[] file, String line) {
    try {
      RingInbox.Result result = inbox.take(name, file, line);
      return Response.text(result == RingInbox.Result.TAKEN ? 201 : 200, result.name());
    } catch (RingInbox.Refused e) {
      LOG.warn("refused a ring {} that was sent to this server: {}", name, e.getMessage());
      throw new Refused(e.isStale() ? 409 : 422, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private static Refused later(String why) {
    return new Refused(503, why, Headers.of("Retry-After", LATER_SECONDS));
  }

  private static Response refused(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException c && c.getCause() != null ? c.getCause() : failure;
    if (cause instanceof Refused refused) {
      return refused.response();
    }
    if (cause instanceof RejectedExecutionException) {
      return later("Too many requests for rings").response();
    }
    if (cause instanceof HttpFault fault) {
      return Response.text(
          fault.kind() == HttpFault.Kind.TOO_LARGE ? 413 : 400, String.valueOf(fault.getMessage()));
    }
    LOG.error("a ring could not be read or written", cause);
    return Response.text(500, "The ring could not be read or written: " + cause.getMessage());
  }
}
