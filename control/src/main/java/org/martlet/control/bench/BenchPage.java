package org.martlet.control.bench;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.martlet.common.disk.DiskKind;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.NodeClient;

/// The signed requests of `martlet bench`, in front of an object server; see
/// `docs/internals/protocol/monitoring.md`.
///
/// - Bound: one measurement, and so one thread, for each disk and for the network.
/// - Threads: any; never blocks.
public final class BenchPage {
  public static final String DISKS = "/bench/disks";
  public static final String LINK = "/bench/link";
  public static final int MAX_SECONDS = 20;

  static final String SINK = "/bench/sink";

  private static final Set<String> PATHS = Set.of(DISKS, LINK, SINK);
  private static final Duration GRACE = Duration.ofSeconds(15);

  /// A disk to measure.
  ///
  /// @param isFast whether it has only indexes and listings
  /// @param kind blocks on the disk
  public record Drive(String name, Path directory, boolean isFast, Supplier<DiskKind> kind) {}

  /// The answer for [#DISKS].
  ///
  /// @param faults by the names of the other disks
  public record Disks(List<Measured> disks, Map<String, String> faults) {}

  public record Measured(String name, boolean hardDisk, boolean fast, DiskSpeed speed) {}

  private final Supplier<List<Drive>> drives;
  private final Supplier<List<Endpoint>> peers;
  private final NodeClient client;
  private final BackendSignature signature;
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();

  /// @param drives those that are open; does not block
  /// @param peers the only servers to which it sends
  public BenchPage(
      Supplier<List<Drive>> drives,
      Supplier<List<Endpoint>> peers,
      NodeClient client,
      BackendSignature signature) {
    this.drives = drives;
    this.peers = peers;
    this.client = client;
    this.signature = signature;
  }

  /// The longest time that an answer takes.
  public static Duration patience(Duration each) {
    return each.multipliedBy(3).plus(GRACE);
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      if (!request.method().equals("POST") || !PATHS.contains(request.rawPath())) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
        QueryString query = QueryString.parse(request.rawQuery());
        return switch (request.rawPath()) {
          case DISKS -> disks(time(query));
          case LINK -> link(query.getOr("to", ""), time(query));
          default -> sink(request.body());
        };
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
    };
  }

  private static Duration time(QueryString query) {
    Integer seconds = Ints.tryParse(query.getOr("seconds", ""));
    if (seconds == null || seconds < 1 || seconds > MAX_SECONDS) {
      throw new Refused(400, "seconds must be from 1 to " + MAX_SECONDS);
    }
    return Duration.ofSeconds(seconds);
  }

  private CompletableFuture<Response> disks(Duration each) {
    Map<String, CompletableFuture<Measured>> all = new TreeMap<>();
    for (Drive drive : drives.get()) {
      all.put(
          drive.name(),
          alone(
              "disk " + drive.name(),
              each,
              () ->
                  new Measured(
                      drive.name(),
                      drive.kind().get() == DiskKind.HDD,
                      drive.isFast(),
                      new DiskBench(drive.directory(), each).run())));
    }
    return CompletableFuture.allOf(all.values().toArray(CompletableFuture[]::new))
        .handle((done, anyFailure) -> Response.json(report(all)));
  }

  private static Disks report(Map<String, CompletableFuture<Measured>> ended) {
    Disks report = new Disks(new ArrayList<>(), new TreeMap<>());
    ended.forEach(
        (name, result) -> {
          if (result.isCompletedExceptionally()) {
            report.faults().put(name, inWords(result.exceptionNow()));
          } else {
            report.disks().add(result.resultNow());
          }
        });
    return report;
  }

  private CompletableFuture<Response> link(String to, Duration time) {
    Endpoint peer =
        peers.get().stream()
            .filter(known -> known.toString().equals(to))
            .findFirst()
            .orElseThrow(() -> new Refused(400, "to must be an object server of the rings"));
    return alone("network", time, () -> new LinkBench(client, peer).run(time))
        .thenApply(Response::json)
        .exceptionally(failure -> Response.text(503, inWords(failure)));
  }

  private static CompletableFuture<Response> sink(Body body) {
    if (body.length() < 0 || body.length() > LinkBench.BODY_BYTES) {
      throw new Refused(413, "The body must state its length, at most 1 MiB");
    }
    body.allowLongChunks();
    return CompletableFuture.supplyAsync(() -> drop(body), Thread::startVirtualThread);
  }

  private static Response drop(Body body) {
    try (BlockingBody chunks = new BlockingBody(body)) {
      for (Chunk chunk = chunks.read(); chunk.size() > 0; chunk = chunks.read()) {
        chunk.release();
      }
      return Response.empty(204);
    } catch (HttpFault e) {
      return Response.text(400, "The body broke off");
    }
  }

  /// A disk that hangs keeps its thread, and gets no other.
  private <T> CompletableFuture<T> alone(String what, Duration each, Callable<T> measure) {
    if (!underWay.add(what)) {
      return CompletableFuture.failedFuture(new IOException("an earlier measurement still runs"));
    }
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                return measure.call();
              } catch (Exception e) {
                throw new CompletionException(e);
              } finally {
                underWay.remove(what);
              }
            },
            Thread.ofPlatform().daemon().name("bench " + what)::start)
        .orTimeout(patience(each).toMillis(), TimeUnit.MILLISECONDS);
  }

  private static String inWords(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    return cause instanceof TimeoutException ? "it hangs, or is very slow" : Failures.reason(cause);
  }
}
