package org.martlet.common.peer;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.OrdinaryHeads;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.SingleChunkBody;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.link.Frame;
import org.martlet.common.http.link.Frames;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackgroundIds;
import org.martlet.common.runtime.Sleeper;

/// Sends the short requests of many threads to each server as one, for its [BatchHandler]. Callers
/// see the responses that they would get alone, so their protocols stay as they are.
///
/// A server has one batch at a time, and the next gathers meanwhile. The budget pays for what is
/// really sent. If a server refuses a batch, it gets those requests one by one.
///
/// - Errors: as [HttpClient]. A request may reach its server twice. Timeouts begin when it is sent.
/// - Threads: any; nothing here blocks. A server with waiting requests has a virtual thread.
public final class BatchingClient implements HttpClient {
  /// How many single requests run at once for one server.
  private static final int SINGLES_AT_ONCE = 16;

  private static final int MAX_WAITING = 16 * BatchHandler.MAX_REQUESTS;

  /// A batch goes when no request has joined it for this time, or after so many of these pauses.
  private static final Duration QUIET = Duration.ofMillis(5);

  private static final int PAUSES = 20;

  /// The more servers share the callers, the rarer are the requests for one. So a batch with fewer
  /// than [#WORTHWHILE] pauses this long for each other busy server, as long as it grows.
  private static final Duration LINGER = Duration.ofMillis(2);

  private static final Duration MAX_LINGER = Duration.ofSeconds(2);
  private static final int WORTHWHILE = 32;

  private final CallEnvironment wire;
  private final Duration longestWait;
  private final LongSupplier nanos;
  private final Sleeper sleeper;
  private final Map<Endpoint, Server> servers = new ConcurrentHashMap<>();
  private final AtomicInteger busyServers = new AtomicInteger();
  private final BackgroundIds ids = new BackgroundIds("batch", System.nanoTime());

  /// @param longestWait after which a request fails instead of being sent
  /// @param nanos counts up from an arbitrary number
  public BatchingClient(
      CallEnvironment wire, Duration longestWait, LongSupplier nanos, Sleeper sleeper) {
    this.longestWait = longestWait;
    this.wire = wire;
    this.nanos = nanos;
    this.sleeper = sleeper;
  }

  /// For calls through this client, which need not pay themselves.
  public CallEnvironment environment() {
    return new CallEnvironment(
        this, wire.signature(), wire.timeouts(), Budget.unlimited(), wire.priority());
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    Waiting call = new Waiting(request, timeouts, nanos.getAsLong(), new CompletableFuture<>());
    servers.computeIfAbsent(to, Server::new).add(call);
    return call;
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    return wire.client().open(to, request, timeouts);
  }

  @Override
  public boolean isConnected(Endpoint to) {
    return wire.client().isConnected(to);
  }

  @Override
  public boolean isLocal(Endpoint to) {
    return wire.client().isLocal(to);
  }

  /// The other client stays open.
  @Override
  public void close() {}

  private record Waiting(
      Request request, Timeouts timeouts, long since, CompletableFuture<Response> response)
      implements Call {
    @Override
    public void abort() {
      response.completeExceptionally(new HttpFault(HttpFault.Kind.ABORTED, "it was given up"));
    }

    void fail(Throwable why) {
      request.body().close();
      response.completeExceptionally(why);
    }

    /// Empty if a frame cannot carry the request.
    Optional<Chunk> body() {
      return request.body() instanceof SingleChunkBody whole
              && whole.length() <= Frame.MAX_BODY
              && OrdinaryHeads.has(request)
          ? Optional.of(whole.content())
          : Optional.empty();
    }

    long bytes() {
      return request.target().length()
          + BatchHandler.bytesOf(request.headers())
          + request.body().length();
    }
  }

  private final class Server {
    private final Endpoint to;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Semaphore singles = new Semaphore(SINGLES_AT_ONCE);
    private boolean isSending;

    Server(Endpoint to) {
      this.to = to;
    }

    synchronized void add(Waiting call) {
      if (waiting.size() >= MAX_WAITING) {
        call.fail(new HttpFault(HttpFault.Kind.EXHAUSTED, "too many requests wait for " + to));
        return;
      }
      waiting.add(call);
      if (!isSending) {
        isSending = true;
        busyServers.incrementAndGet();
        Thread.ofVirtual().name("batches").start(this::run);
      }
    }

    private synchronized int size() {
      return waiting.size();
    }

    private synchronized boolean goesOn() {
      isSending = !waiting.isEmpty();
      if (!isSending) {
        busyServers.decrementAndGet();
      }
      return isSending;
    }

    private void run() {
      while (goesOn()) {
        List<Waiting> calls = new ArrayList<>();
        try {
          gather();
          take(calls);
          send(calls);
        } catch (HttpFault | ReplicaFault | InterruptedException | RuntimeException e) {
          if (calls.isEmpty()) {
            take(calls);
          }
          calls.forEach(call -> call.fail(e));
        }
      }
    }

    private void gather() throws InterruptedException {
      int before = 0;
      for (int i = 0; i < PAUSES && size() > before; i++) {
        before = size();
        sleeper.sleep(QUIET);
      }
      linger();
    }

    private void linger() throws InterruptedException {
      Duration left = MAX_LINGER;
      int before = 0;
      while (size() > before && size() < WORTHWHILE) {
        Duration pause = Comparators.min(left, LINGER.multipliedBy(busyServers.get() - 1L));
        if (pause.isZero()) {
          return;
        }
        before = size();
        sleeper.sleep(pause);
        left = left.minus(pause);
      }
    }

    /// Half of what a server takes leaves room for signatures, and for the last request.
    private synchronized void take(List<Waiting> calls) {
      long bytes = 0;
      while (!waiting.isEmpty()
          && calls.size() < BatchHandler.MAX_REQUESTS
          && bytes < BatchHandler.MAX_BYTES / 2) {
        calls.add(waiting.removeFirst());
        bytes += calls.getLast().bytes();
      }
    }

    /// Fails a request whose reasons may be too old by now.
    private boolean isWanted(Waiting call) {
      if (nanos.getAsLong() - call.since() > longestWait.toNanos()) {
        call.response()
            .completeExceptionally(
                new HttpFault(HttpFault.Kind.TIMEOUT, "the request has waited too long for " + to));
      }
      return !call.response().isDone();
    }

    private synchronized void putBack(List<Waiting> calls) {
      calls.reversed().forEach(waiting::addFirst);
    }

    /// @param calls keeps those that a fault concerns
    private void send(List<Waiting> calls) throws HttpFault, ReplicaFault, InterruptedException {
      List<Waiting> framed = calls.stream().filter(call -> call.body().isPresent()).toList();
      if (framed.size() > 1) {
        Set<Waiting> settled = Collections.newSetFromMap(new IdentityHashMap<>());
        settled.addAll(exchange(framed));
        calls.removeIf(settled::contains);
      }
      while (!calls.isEmpty()) {
        sendAlone(calls.getFirst());
        calls.removeFirst();
      }
    }

    /// @return those that have their response, or wait for the next batch
    private List<Waiting> exchange(List<Waiting> given) throws HttpFault, ReplicaFault {
      wire.budget().takeRequest();
      List<Waiting> calls = given.stream().filter(this::isWanted).toList();
      List<Frame> asks = new ArrayList<>();
      for (Waiting call : calls) {
        Request one = call.request();
        wire.signature().sign(to, one);
        asks.add(
            new Frame.Ask(
                asks.size(), one.method(), one.target(), one.headers(), call.body().orElseThrow()));
      }
      byte[] body = Frames.encode(asks);
      String target = BatchHandler.PATH + "?patience=" + wire.timeouts().response().toMillis();
      Headers headers = Headers.of(BackendHeaders.TRANSACTION, ids.next());
      Request batch = new Request("POST", target, headers, Body.of(body));
      wire.signature().sign(to, batch);
      Response response =
          BlockingHandlers.await(wire.client().send(to, batch, wire.timeouts()).response());
      byte[] answers =
          BlockingHandlers.await(Bodies.readAll(response.body(), 2 * BatchHandler.MAX_BYTES));
      wire.budget().owe(body.length + (long) answers.length);
      return response.status() == 200 ? hand(calls, answers, response.headers()) : List.of();
    }

    private List<Waiting> hand(List<Waiting> calls, byte[] answers, Headers outer)
        throws HttpFault {
      Map<Integer, Frame.Answer> byId = new HashMap<>();
      Set<Integer> tooLong = new HashSet<>();
      try {
        for (Frame frame : Frames.decode(answers, calls.size())) {
          switch (frame) {
            case Frame.Answer answer -> byId.put(answer.id(), answer);
            case Frame.UseHttp alone -> tooLong.add(alone.id());
            default -> throw new BadMessage("a frame is no response");
          }
        }
      } catch (BadMessage e) {
        throw new HttpFault(
            HttpFault.Kind.PROTOCOL, to + " answered a batch wrongly: " + e.reason(), e);
      }
      List<Waiting> settled = new ArrayList<>();
      List<Waiting> notBegun = new ArrayList<>();
      for (int id = 0; id < calls.size(); id++) {
        Waiting call = calls.get(id);
        Frame.Answer answer = byId.get(id);
        if (answer != null) {
          Optional.ofNullable(outer.get("Date"))
              .ifPresent(date -> answer.headers().set("Date", date));
          call.request().body().close();
          call.response()
              .complete(new Response(answer.status(), answer.headers(), Body.of(answer.body())));
          settled.add(call);
        } else if (!tooLong.contains(id)) {
          notBegun.add(call);
        }
      }
      if (!settled.isEmpty()) {
        putBack(notBegun);
        settled.addAll(notBegun);
      }
      return settled;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // both ends are passed on
    private void sendAlone(Waiting call) throws ReplicaFault, InterruptedException {
      if (call.response().isDone()) {
        call.request().body().close();
        return;
      }
      wire.budget().takeRequest();
      wire.budget().takeBytes(call.request().body().length());
      singles.acquire();
      if (!isWanted(call)) {
        singles.release();
        call.request().body().close();
        return;
      }
      wire.signature().sign(to, call.request());
      wire.client()
          .send(to, call.request(), call.timeouts())
          .response()
          .whenComplete(
              (response, failure) -> {
                singles.release();
                if (response == null) {
                  call.response().completeExceptionally(failure);
                } else if (!call.response().complete(response)) {
                  response.body().close();
                }
              });
    }
  }
}
