package org.martlet.clusterclient.backend;

import java.io.ByteArrayOutputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.martlet.clusterclient.backend.FakeDevice.Trick;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;

/// A transport whose other end is a set of [FakeDevice]s; each request runs on a thread of its own.
public final class FakeServers implements HttpClient {
  private final Map<String, FakeDevice> devices = new TreeMap<>();
  private final Executor threads = Executors.newVirtualThreadPerTaskExecutor();

  /// Guards [#working]: the requests whose threads have something to do.
  private final Object work = new Object();

  private int working;

  private volatile Map<String, FakeDevice.Kept> listed;
  private volatile int refusal;
  private volatile boolean refusesLaterPagesOnly;

  public FakeDevice add(String name) {
    FakeDevice device = new FakeDevice(name, this);
    devices.put(name, device);
    return device;
  }

  public FakeDevice device(String name) {
    return devices.get(name);
  }

  public List<FakeDevice> all() {
    return List.copyOf(devices.values());
  }

  private Map<String, FakeDevice.Kept> everything() {
    Map<String, FakeDevice.Kept> all = new TreeMap<>();
    devices.values().forEach(device -> all.putAll(device.everything()));
    return all;
  }

  /// From now on listings show what is there now.
  public void freezeListings() {
    listed = everything();
  }

  /// From now on listings are answered with this status.
  ///
  /// @param laterPagesOnly the first page is still given
  public void refuseListings(int status, boolean laterPagesOnly) {
    refusal = status;
    refusesLaterPagesOnly = laterPagesOnly;
  }

  /// A container's listing: whatever any device keeps, of the names that begin with the prefix.
  Response list(Request request, String container) {
    if (request.method().equals("HEAD")) {
      return Response.empty(204);
    }
    Map<String, String> query = new TreeMap<>();
    for (String pair : request.rawQuery().split("&")) {
      String[] parts = pair.split("=", 2);
      query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    String marker = query.getOrDefault("marker", "");
    boolean reverse = query.containsKey("reverse");
    if (refusal != 0 && !(refusesLaterPagesOnly && marker.isEmpty())) {
      return Response.empty(refusal);
    }
    String start = container + "/" + query.get("prefix");
    Map<String, FakeDevice.Kept> found =
        new TreeMap<>(reverse ? Comparator.<String>reverseOrder() : Comparator.naturalOrder());
    (listed == null ? everything() : listed)
        .forEach(
            (path, kept) -> {
              if (path.startsWith(start) && kept.body() != null) {
                found.put(path.substring(container.length() + 1), kept);
              }
            });
    String json =
        found.entrySet().stream()
            .filter(entry -> marker.isEmpty() || entry.getKey().compareTo(marker) > 0 ^ reverse)
            .limit(Integer.parseInt(query.get("limit")))
            .map(
                entry ->
                    "{\"name\":\""
                        + entry.getKey()
                        + "\",\"bytes\":"
                        + entry
                            .getValue()
                            .headers()
                            .getOr("X-Object-Sysmeta-Slo-Size", "" + entry.getValue().body().length)
                        + ",\"hash\":\""
                        + entry.getValue().headers().get("ETag")
                        + "\",\"content_type\":\""
                        + entry.getValue().headers().get("Content-Type")
                        + "\"}")
            .collect(Collectors.joining(",", "[", "]"));
    return new Response(200, new Headers(), Body.of(json.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public Call send(Endpoint to, Request request, Timeouts timeouts) {
    Exchange exchange = new Exchange(target(request), request, false);
    start(exchange);
    return exchange;
  }

  @Override
  public Upload open(Endpoint to, Request request, Timeouts timeouts) {
    Exchange exchange = new Exchange(target(request), request, true);
    start(exchange);
    return exchange;
  }

  private void start(Exchange exchange) {
    countWorking(1);
    threads.execute(
        () -> {
          try {
            exchange.run();
          } finally {
            countWorking(-1);
          }
        });
  }

  /// Waits for a future. The thread that completes it counts the waiter as working again, so that
  /// the devices never seem idle in between.
  private <T> T idleUntil(CompletableFuture<T> future)
      throws InterruptedException, ExecutionException {
    CompletableFuture<T> counted = future.whenComplete((value, failure) -> countWorking(1));
    countWorking(-1);
    return counted.get();
  }

  private void countWorking(int change) {
    synchronized (work) {
      working += change;
      if (working == 0) {
        work.notifyAll();
      }
    }
  }

  /// Returns when every request has ended, or waits for the proxy or the test.
  void awaitIdle() throws InterruptedException {
    synchronized (work) {
      while (working > 0) {
        work.wait();
      }
    }
  }

  private FakeDevice target(Request request) {
    FakeDevice device = devices.get(request.rawPath().split("/", 3)[1]);
    device.received(request);
    return device;
  }

  @Override
  public void close() {}

  private final class Exchange extends FakeExchange {
    private final FakeDevice device;
    private final Request request;
    private final boolean asks;
    private final Trick trick;
    private final CompletableFuture<Void> go = new CompletableFuture<>();

    Exchange(FakeDevice device, Request request, boolean asks) {
      this.device = device;
      this.request = request;
      this.asks = asks;
      this.trick = device.trick();
    }

    void run() {
      try {
        if (trick instanceof Trick.Answer answer) {
          respond(ReadProofs.added(request, Response.empty(answer.status(), answer.headers())));
        } else if (trick instanceof Trick.Fail failure) {
          fail(new HttpFault(failure.kind(), "a trick"));
        } else if (trick instanceof Trick.Hang) {
          idleUntil(response);
        } else {
          serve();
        }
      } catch (HttpFault e) {
        fail(e);
      } catch (InterruptedException | ExecutionException e) {
        fail(new HttpFault(HttpFault.Kind.ABORTED, "given up", e));
      } catch (RuntimeException e) {
        fail(new HttpFault(HttpFault.Kind.PROTOCOL, "the fake failed", e));
      }
    }

    private void serve() throws HttpFault, InterruptedException, ExecutionException {
      if (trick instanceof Trick.Delay delay) {
        idleUntil(delay.until());
      }
      if (!request.method().equals("PUT")) {
        respond(ReadProofs.added(request, device.answer(request, trick)));
        return;
      }
      if (asks) {
        Optional<Response> refusal = device.beforeBody(request);
        if (refusal.isPresent()) {
          respond(refusal.get());
          return;
        }
        consent.complete(true);
        idleUntil(go);
      }
      byte[] body = readBody();
      if (trick instanceof Trick.AnswerAtEnd late) {
        respond(Response.empty(late.status(), late.headers()));
      } else if (!response.isDone()) {
        respond(device.put(request, body, request.body().trailers()));
      }
    }

    private byte[] readBody() throws HttpFault, InterruptedException, ExecutionException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      Body body = request.body();
      while (true) {
        if (trick instanceof Trick.Stall stall && bytes.size() >= stall.bytes()) {
          idleUntil(stall.until());
        }
        Chunk chunk;
        try {
          chunk = idleUntil(body.next());
        } catch (ExecutionException e) {
          throw HttpFault.of(e);
        }
        if (chunk.size() == 0) {
          return bytes.toByteArray();
        }
        byte[] piece = new byte[chunk.size()];
        chunk.bytes().get(piece);
        chunk.release();
        bytes.writeBytes(piece);
      }
    }

    @Override
    public void proceed() {
      go.complete(null);
    }

    @Override
    public void abort() {
      HttpFault fault = new HttpFault(HttpFault.Kind.ABORTED, "given up");
      fail(fault);
      go.completeExceptionally(fault);
    }
  }
}
