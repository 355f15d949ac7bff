package org.martlet.common.peer;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.link.Frame;
import org.martlet.common.http.link.FrameCodec;
import org.martlet.common.http.link.Frames;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `POST /batch`: many short requests to the devices of one server, from a [BatchingClient].
///
/// Each has its own signature, and goes to the service as if it had come alone. A device gets one
/// read at a time, so that clients do not wait behind a page of seeks. It gets many changes at
/// once, which share their syncs. Requests for the same path keep their order.
///
/// - Source: `docs/internals/protocol/links.md`.
/// - Threads: any; does not block.
public final class BatchHandler implements HttpHandler {
  static final String PATH = "/batch";
  static final int MAX_REQUESTS = 1000;
  static final int MAX_BYTES = 1 << 20;

  /// No further request begins when the responses are this long.
  private static final int ENOUGH_BYTES = 512 << 10;

  private static final int BATCHES_AT_ONCE = 32;
  private static final int CHANGES_AT_ONCE = 128;
  private static final long MAX_PATIENCE_MILLIS = 600_000;
  private static final Logger LOG = LoggerFactory.getLogger(BatchHandler.class);

  private final BackendSignature signature;
  private final HttpHandler service;
  private final LongSupplier nanos;
  private final Semaphore places = new Semaphore(BATCHES_AT_ONCE);

  /// @param service also gets all other requests
  /// @param nanos counts up from an arbitrary number
  public BatchHandler(BackendSignature signature, HttpHandler service, LongSupplier nanos) {
    this.signature = signature;
    this.service = service;
    this.nanos = nanos;
  }

  /// About how long the fields of a frame are.
  static int bytesOf(Headers headers) {
    return IntStream.range(0, headers.size())
        .map(i -> 5 + headers.nameAt(i).length() + headers.valueAt(i).length())
        .sum();
  }

  @Override
  public CompletableFuture<Response> handle(ServerRequest server) {
    Request request = server.request();
    if (!request.method().equals("POST") || !request.rawPath().equals(PATH)) {
      return service.handle(server);
    }
    try {
      signature.check(server);
      String patience = QueryString.parse(request.rawQuery()).getOr("patience", "");
      if (!patience.matches("[0-9]{1,9}")) {
        throw new Refused(400, "The query's patience must be a number of milliseconds");
      }
      if (!places.tryAcquire()) {
        throw new Refused(503, "The server has too many batches");
      }
      Batch batch =
          new Batch(
              server, Duration.ofMillis(Math.min(Long.parseLong(patience), MAX_PATIENCE_MILLIS)));
      return Bodies.readAll(request.body(), MAX_BYTES)
          .thenCompose(batch::run)
          .whenComplete((response, failure) -> places.release());
    } catch (Refused refused) {
      return CompletableFuture.completedFuture(refused.response());
    }
  }

  /// A request of a batch, as the service sees it.
  private record Inner(Request request, InetSocketAddress remoteAddress) implements ServerRequest {
    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  /// The reads of one device, or its changes.
  private record Lane(String device, boolean reads) {
    static Lane of(Frame.Ask ask) {
      int end = ask.target().indexOf('/', 1);
      return new Lane(
          end < 0 ? ask.target() : ask.target().substring(0, end),
          ask.method().equals("GET") || ask.method().equals("HEAD"));
    }
  }

  /// Requests begin in the first fifth of the sender's patience. It sends the others again.
  private final class Batch {
    private final ServerRequest outer;
    private final Duration patience;
    private final long began = nanos.getAsLong();
    private final Map<Integer, Frame> answers = new ConcurrentHashMap<>();
    private final Set<Lane> working = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytes = new AtomicLong();

    Batch(ServerRequest outer, Duration patience) {
      this.outer = outer;
      this.patience = patience;
    }

    CompletableFuture<Response> run(byte[] body) {
      List<Frame.Ask> asks = new ArrayList<>();
      try {
        for (Frame frame : Frames.decode(body, MAX_REQUESTS)) {
          if (!(frame instanceof Frame.Ask ask) || ask.id() != asks.size()) {
            throw new BadMessage("frame " + asks.size() + " is not the request with that id");
          }
          asks.add(ask);
        }
      } catch (BadMessage e) {
        return CompletableFuture.completedFuture(
            Response.text(400, "The batch is not understood: " + e.reason()));
      }
      List<CompletableFuture<?>> running = new ArrayList<>();
      asks.stream()
          .collect(Collectors.groupingBy(Lane::of))
          .forEach((lane, its) -> running.addAll(begin(lane, its)));
      return CompletableFuture.allOf(running.toArray(CompletableFuture[]::new))
          .thenApply(all -> true)
          .completeOnTimeout(false, patience.toMillis() * 4 / 5, TimeUnit.MILLISECONDS)
          .thenApply(isComplete -> response(asks));
    }

    private List<CompletableFuture<Void>> begin(Lane lane, List<Frame.Ask> asks) {
      Map<String, List<Frame.Ask>> byTarget = new LinkedHashMap<>();
      asks.forEach(
          ask -> byTarget.computeIfAbsent(ask.target(), any -> new ArrayList<>()).add(ask));
      Queue<List<Frame.Ask>> left = new ConcurrentLinkedQueue<>(byTarget.values());
      return IntStream.range(0, Math.min(left.size(), lane.reads() ? 1 : CHANGES_AT_ONCE))
          .mapToObj(
              any -> CompletableFuture.runAsync(() -> work(lane, left), Thread::startVirtualThread))
          .toList();
    }

    private void work(Lane lane, Queue<List<Frame.Ask>> left) {
      for (List<Frame.Ask> inOrder = left.poll(); inOrder != null; inOrder = left.poll()) {
        for (Frame.Ask ask : inOrder) {
          answers.put(ask.id(), refusal(ask, 503));
          Frame answer = answer(ask);
          answers.put(ask.id(), answer);
          if (!(answer instanceof Frame.Answer given) || !Response.isServerError(given.status())) {
            working.add(lane);
          }
          if (bytes.get() > ENOUGH_BYTES || nanos.getAsLong() - began > patience.toNanos() / 5) {
            return;
          }
        }
      }
    }

    private Frame answer(Frame.Ask ask) {
      Request request = new Request(ask.method(), ask.target(), ask.headers(), Body.of(ask.body()));
      try {
        Response response = service.handle(new Inner(request, outer.remoteAddress())).join();
        if (!FrameCodec.fits(response.headers())) {
          response.body().close();
          return new Frame.UseHttp(ask.id());
        }
        byte[] body = BlockingHandlers.await(Bodies.readAll(response.body(), Frame.MAX_BODY));
        if (bytes.addAndGet(body.length + (long) bytesOf(response.headers())) > MAX_BYTES) {
          return new Frame.UseHttp(ask.id());
        }
        return new Frame.Answer(ask.id(), response.status(), response.headers(), Chunk.of(body));
      } catch (HttpFault tooLong) {
        return new Frame.UseHttp(ask.id());
      } catch (RuntimeException e) {
        LOG.error("{} {} has failed", request.method(), request.rawPath(), e);
        return refusal(ask, 500);
      }
    }

    /// A device that has only failed would hold up each further batch, so it fails for all.
    private Response response(List<Frame.Ask> asks) {
      List<Frame> frames = new ArrayList<>();
      for (Frame.Ask ask : asks) {
        Frame answer = answers.get(ask.id());
        if (answer != null || !working.contains(Lane.of(ask))) {
          frames.add(answer == null ? refusal(ask, 503) : answer);
        }
      }
      return new Response(
          200,
          Headers.of("Content-Type", "application/octet-stream"),
          Body.of(Frames.encode(frames)));
    }

    private static Frame refusal(Frame.Ask ask, int status) {
      return new Frame.Answer(ask.id(), status, new Headers(), Chunk.END);
    }
  }
}
