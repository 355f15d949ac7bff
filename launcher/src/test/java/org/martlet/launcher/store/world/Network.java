package org.martlet.launcher.store.world;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.protocol.BackendHeaders;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stands between each process and the storage servers, and cuts, fails or parks its requests.
public final class Network {
  /// The sender of an operator's command.
  public static final String OPERATOR = "operator";

  private static final Pattern ROUTINE = Pattern.compile("roots|in-touch|stamps|hints|digests");
  private static final Logger LOG = LoggerFactory.getLogger(Network.class);

  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Set<Relay> running = ConcurrentHashMap.newKeySet();
  private final AtomicLong requests = new AtomicLong();
  private final AtomicLong writes = new AtomicLong();
  private final AtomicLong faults = new AtomicLong();
  private final AtomicLong removals = new AtomicLong();
  private volatile long lastActive = System.nanoTime();
  private volatile Consumer<Request> listener = request -> {};
  private volatile Trap trap;
  private volatile String dead = "";
  private volatile String missed = "";
  private volatile Predicate<Request> refused = request -> false;

  public void cut(String host) {
    cut.add(host);
    running.stream()
        .filter(relay -> !connects(relay.from, relay.to))
        .forEach(relay -> relay.fail(HttpFault.Kind.CLOSED));
  }

  /// Does something while no request of a machine arrives, not even at its own servers.
  public void whileDead(String host, Runnable action) {
    dead = host;
    try {
      action.run();
    } finally {
      dead = "";
    }
  }

  /// Does something while the requests for clients do not reach one machine.
  public void without(String host, Runnable action) {
    missed = host;
    try {
      action.run();
    } finally {
      missed = "";
    }
  }

  /// Does something while these requests do not arrive.
  public void refusing(Predicate<Request> which, Runnable action) {
    refused = which;
    try {
      action.run();
    } finally {
      refused = request -> false;
    }
  }

  public void heal() {
    cut.clear();
  }

  public boolean isCut(String host) {
    return cut.contains(host);
  }

  private boolean connects(String from, Endpoint to) {
    return !from.equals(dead)
        && (from.equals(to.host()) || !(cut.contains(from) || cut.contains(to.host())));
  }

  public void set(Trap next) {
    trap = next;
  }

  public Optional<Trap> trap() {
    return Optional.ofNullable(trap);
  }

  public void removeTrap() {
    Optional<Trap> last = trap();
    trap = null;
    last.ifPresent(one -> one.release(Integer.MAX_VALUE));
  }

  /// Shows it every request from now on, in place of the listener before.
  public void listen(Consumer<Request> next) {
    listener = next;
  }

  public long requests() {
    return requests.get();
  }

  /// How many requests have failed or were delayed.
  public long faults() {
    return faults.get();
  }

  /// How many requests may have changed an object or a row.
  public long writes() {
    return writes.get();
  }

  /// How many requests of services that may remove an object have been let through.
  public long removals() {
    return removals.get();
  }

  private static boolean mayRemove(Request request) {
    return request.target().startsWith("/batch")
        || (Priority.of(request) == Priority.SERVICE
            && (request.method().equals("DELETE")
                || request.headers().contains(BackendHeaders.DEADLINES)));
  }

  /// For a version that can be locked, this step is binding, but only the next one shows. So a
  /// stall in between delays a removal that disks have accepted.
  private static boolean decidesRemoval(Request request) {
    return request.method().equals("POST") && request.headers().contains(BackendHeaders.DEADLINES);
  }

  /// Uploads do not count: they may wait for a client.
  boolean isQuietFor(Duration time) {
    return running.stream().allMatch(relay -> relay.isUpload)
        && System.nanoTime() - lastActive >= time.toNanos();
  }

  static boolean isRead(Request request) {
    return request.method().equals("GET") || request.method().equals("HEAD");
  }

  HttpClient from(String host, HttpClient real) {
    return new HttpClient() {
      @Override
      public Call send(Endpoint to, Request request, Timeouts timeouts) {
        return new Relay(host, to, request, false).begin(() -> real.send(to, request, timeouts));
      }

      @Override
      public Call exchange(Endpoint to, Request request, Timeouts timeouts, PeerKey key) {
        return new Relay(host, to, request, false)
            .begin(() -> real.exchange(to, request, timeouts, key));
      }

      @Override
      public Upload open(Endpoint to, Request request, Timeouts timeouts) {
        return new Relay(host, to, request, true).begin(() -> real.open(to, request, timeouts));
      }

      @Override
      public boolean isConnected(Endpoint to) {
        return connects(host, to) && real.isConnected(to);
      }

      @Override
      public boolean isLocal(Endpoint to) {
        return real.isLocal(to);
      }

      @Override
      public void close() {
        real.close();
      }
    };
  }

  /// One request as its sender sees it.
  private final class Relay implements HttpClient.Upload {
    private final String from;
    private final Endpoint to;
    private final Request request;
    private final boolean isUpload;
    private final CompletableFuture<HttpClient.Call> sent = new CompletableFuture<>();
    private final CompletableFuture<Boolean> consent = new CompletableFuture<>();
    private final CompletableFuture<Response> response = new CompletableFuture<>();

    Relay(String from, Endpoint to, Request request, boolean isUpload) {
      this.from = from;
      this.to = to;
      this.request = request;
      this.isUpload = isUpload;
    }

    Relay begin(Supplier<HttpClient.Call> real) {
      Trap caught = trap().filter(one -> one.catches(from, request)).orElse(null);
      switch (caught == null ? null : caught.kind) {
        case null -> send(real, Runnable::run);
        case STALL -> {
          faults.addAndGet(decidesRemoval(request) ? 1 : 0);
          send(real, caught::hold);
        }
        case DELAY -> {
          faults.incrementAndGet();
          caught.hold(() -> send(real, Runnable::run));
        }
        case FAIL -> refuse();
        case LOSE ->
            send(
                real,
                answer -> {
                  fail(HttpFault.Kind.CLOSED);
                  answer.run();
                });
      }
      return this;
    }

    private void refuse() {
      request.body().close();
      fail(HttpFault.Kind.CONNECT);
    }

    private void send(Supplier<HttpClient.Call> real, Executor wayBack) {
      boolean isMissed =
          to.host().equals(missed)
              && Trap.OF_CLIENT
                  .matcher(request.headers().getOr(BackendHeaders.TRANSACTION, ""))
                  .matches();
      if (response.isDone() || isMissed || refused.test(request) || !connects(from, to)) {
        refuse();
        return;
      }
      lastActive = System.nanoTime();
      running.add(this);
      requests.incrementAndGet();
      listener.accept(request);
      if (!isRead(request) && !ROUTINE.matcher(request.target()).find()) {
        writes.incrementAndGet();
      }
      removals.addAndGet(mayRemove(request) ? 1 : 0);
      HttpClient.Call call = real.get();
      sent.complete(call);
      if (isUpload) {
        ((HttpClient.Upload) call)
            .consent()
            .whenComplete((given, fault) -> pass(consent, given, fault));
      }
      call.response()
          .whenComplete(
              (answer, fault) -> {
                if (fault == null
                    ? answer.status() >= 500 || answer.status() == 401
                    : !isRead(request)) {
                  faults.incrementAndGet();
                }
                LOG.debug(
                    "{} {} {}{}: {}",
                    from,
                    request.method(),
                    to,
                    request.target(),
                    fault == null ? answer.status() : fault.toString());
                wayBack.execute(
                    () -> {
                      lastActive = System.nanoTime();
                      if (!pass(response, answer, fault) && answer != null) {
                        answer.body().close();
                      }
                    });
                running.remove(this);
              });
    }

    private static <T> boolean pass(CompletableFuture<T> future, T result, Throwable fault) {
      return fault == null
          ? future.complete(result)
          : future.completeExceptionally(HttpFault.of(fault));
    }

    void fail(HttpFault.Kind kind) {
      faults.incrementAndGet();
      end(kind);
    }

    private void end(HttpFault.Kind kind) {
      HttpFault fault = new HttpFault(kind, to + ": " + kind + " by the test's network");
      consent.completeExceptionally(fault);
      response.completeExceptionally(fault);
      sent.thenAccept(HttpClient.Call::abort);
    }

    @Override
    public void abort() {
      end(HttpFault.Kind.ABORTED);
    }

    @Override
    public CompletableFuture<Response> response() {
      return response;
    }

    @Override
    public CompletableFuture<Boolean> consent() {
      return consent;
    }

    @Override
    public Headers continueHeaders() {
      return sent.isDone() ? ((HttpClient.Upload) sent.join()).continueHeaders() : new Headers();
    }

    @Override
    public void proceed() {
      ((HttpClient.Upload) sent.join()).proceed();
    }
  }
}
