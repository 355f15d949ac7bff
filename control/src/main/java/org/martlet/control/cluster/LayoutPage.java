package org.martlet.control.cluster;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingWatcher;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.LayoutFormat;
import org.martlet.control.layout.LayoutRing;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.Failure;

/// The cluster's record, in front of a server's services. All requests are signed;
/// `docs/internals/protocol/layout.md` describes them.
///
/// - Bound: a few requests at a time, and some that wait; more get 503.
/// - Threads: any; requests are handled on threads of its own.
public final class LayoutPage implements AutoCloseable {
  /// The stored record.
  public static final String STORED = "/cluster.layout";

  /// This machine's copy.
  static final String COPY = STORED + "/copy";

  /// Takes a record whose rings have all their data in place.
  static final String SETTLED = STORED + "/settled";

  /// Takes a [Progress].
  static final String PROGRESS = STORED + "/progress";

  /// In the query for a copy: it is only wanted if its revision is above this.
  static final String AFTER = "after=";

  /// In the query of a POST, which stands for the PUT of a record that the server has already. In
  /// that of a PATCH, it names the base.
  static final String REVISION = "revision=";

  /// The status of a process that cannot reach the stored record, since it has no proxy.
  static final int NO_PROXY = 501;

  /// The status if the record's disks have no room for it.
  public static final int FULL = 507;

  private static final int THREADS = 4;
  private static final int WAITING = 64;

  private final Cluster cluster;
  private final BackendSignature signature;
  private final ExecutorService threads = makeThreads();
  private volatile @Nullable StoredLayout stored;

  public LayoutPage(Cluster cluster, BackendSignature signature) {
    this.cluster = cluster;
    this.signature = signature;
  }

  private static ExecutorService makeThreads() {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(WAITING),
            Thread.ofPlatform().daemon().name("layout-", 0).factory());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /// From now on, this process can read and change the stored record.
  public void storedIn(SmallObjects.Account own) {
    stored = new StoredLayout(own.open("cluster", LayoutFormat.MAX_BYTES));
  }

  /// Returns a handler for a storage port.
  public HttpHandler beforeService(HttpHandler behind) {
    return server -> isMine(server.request()) ? admit(server) : behind.handle(server);
  }

  /// Returns a handler for the public port: requests without a signature go on to the proxy.
  public HttpHandler beforeProxy(HttpHandler behind) {
    return server ->
        isMine(server.request()) && server.request().headers().contains(BackendHeaders.SIGNATURE)
            ? admit(server)
            : behind.handle(server);
  }

  private static boolean isMine(Request request) {
    if (!request.target().startsWith(STORED)) {
      return false;
    }
    String path = request.rawPath();
    return path.equals(STORED)
        || path.equals(COPY)
        || path.equals(SETTLED)
        || path.equals(PROGRESS);
  }

  private CompletableFuture<Response> admit(ServerRequest server) {
    try {
      signature.check(server);
    } catch (Refused refused) {
      return CompletableFuture.completedFuture(refused.response());
    }
    return BlockingHandlers.on(threads, this::answer).handle(server);
  }

  private Response answer(ServerRequest server) throws InterruptedException {
    Request request = server.request();
    try {
      return switch (request.method() + " " + request.rawPath()) {
        case "GET " + STORED -> give(stored().read(cluster.layoutCopy().reload()));
        case "PUT " + STORED -> Response.empty(stored().replace(received(request)) ? 201 : 409);
        case "GET " + COPY -> giveCopy(request.rawQuery());
        case "PUT " + COPY -> take(received(request));
        case "PATCH " + COPY -> take(sealed(request).openOver(known(request), cluster.ringSeal()));
        case "PUT " + SETTLED -> settle(received(request));
        case "POST " + COPY -> take(known(request));
        case "POST " + SETTLED -> settle(known(request));
        case "PUT " + PROGRESS -> note(request);
        default -> Response.text(405, "The method is not allowed here");
      };
    } catch (Refused refused) {
      return refused.response();
    } catch (HttpFault fault) {
      return Refused.of(fault).response();
    } catch (Failure failure) {
      return failure.kind() == Failure.Kind.FULL
          ? Response.text(FULL, "the disks that store the cluster layout are full")
          : Response.text(
              503, "too few of the disks that store the cluster layout count towards a quorum");
    } catch (IllegalArgumentException e) {
      return Response.text(422, "the cluster layout cannot be read: " + e.getMessage());
    } catch (IOException e) {
      return Response.text(500, "the cluster layout cannot be written: " + e.getMessage());
    }
  }

  private StoredLayout stored() {
    StoredLayout known = stored;
    if (known == null) {
      throw new Refused(NO_PROXY, "this process has no proxy");
    }
    return known;
  }

  private Layout received(Request request) throws HttpFault {
    return sealed(request).open(cluster.ringSeal());
  }

  private static SealedLayout sealed(Request request) throws HttpFault {
    byte[] content = BlockingHandlers.await(Bodies.readAll(request.body(), LayoutFormat.MAX_BYTES));
    return new SealedLayout(request.headers(), content);
  }

  private Layout known(Request request) {
    long revision = number(request.rawQuery(), REVISION);
    return cluster
        .layoutCopy()
        .reload()
        .filter(copy -> copy.revision() == revision)
        .orElseThrow(
            () -> new Refused(412, "this machine has another revision of the cluster layout"));
  }

  private static long number(String query, String key) {
    if (!query.matches(key + "[0-9]{1,18}")) {
      throw new Refused(400, "The query is not " + key + "REVISION");
    }
    return Long.parseLong(query.substring(key.length()));
  }

  private Response note(Request request) throws HttpFault {
    Optional<Progress> news =
        Progress.read(BlockingHandlers.await(Bodies.readAll(request.body(), Progress.MAX_BYTES)));
    news.ifPresent(progress -> cluster.progress().post(progress, Instant.now()));
    return news.isPresent()
        ? Response.empty(204)
        : Response.text(422, "the progress cannot be read");
  }

  private Response giveCopy(String query) {
    long after = number(query, AFTER);

    Optional<Layout> copy = cluster.layout();
    return copy.isPresent() && copy.get().revision() <= after
        ? Response.empty(
            204, Headers.of(BackendHeaders.LAYOUT_REVISION, Long.toString(copy.get().revision())))
        : give(copy);
  }

  private Response give(Optional<Layout> layout) {
    return layout
        .map(one -> SealedLayout.of(one, cluster.ringSeal()))
        .map(one -> new Response(200, one.headers(), Bodies.sliced(one.content(), () -> {})))
        .orElseGet(() -> Response.empty(204));
  }

  private Response take(Layout layout) throws IOException {
    cluster.layoutCopy().take(layout);
    return Response.empty(204);
  }

  /// By itself, a proxy may need the previous rings for another hour if machines are gone.
  private Response settle(Layout layout) {
    for (LayoutRing ring : layout.movableRings()) {
      RingWatcher watcher = cluster.inbox().rings().get(ring.name());
      if (watcher != null) {
        // Read first, so that the ring before one that arrives meanwhile is not forgotten.
        List<Ring> previous = watcher.holder().previous();
        if (watcher.holder().current().version() == ring.ring().version()) {
          watcher.holder().settled(previous);
          watcher.check();
        }
      }
    }
    return Response.empty(204);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
