package org.martlet.control.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.control.cluster.NodeClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks the other servers of a service for their time while the process's clock is in doubt, and
/// answers them. `GET /clock.reckoned` returns the reckoned time in ISO-8601, and a `POST` confirms
/// the wall clock before. Both are signed.
///
/// - Cost: no request while the clock is believed.
/// - Threads: one of its own for each round; requests never block.
public final class ClockWatch {
  public static final String PATH = "/clock.reckoned";

  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);
  private static final int MAX_BYTES = 4096;

  private final WitnessedClock clock;
  private final Supplier<List<Endpoint>> others;
  private final NodeClient client;
  private final BackendSignature signature;
  private final AtomicBoolean isAsking = new AtomicBoolean();
  private final AtomicBoolean isLogged = new AtomicBoolean();

  /// Whether enough servers have answered since the doubt began.
  private volatile boolean areHeard;

  /// A server is no witness before its first round, which follows the reading of the disks' notes.
  private volatile boolean hasBegun;

  /// @param others all servers but this one; must not block
  public ClockWatch(
      WitnessedClock clock,
      Supplier<List<Endpoint>> others,
      NodeClient client,
      BackendSignature signature) {
    this.clock = clock;
    this.others = others;
    this.client = client;
    this.signature = signature;
    clock.await(() -> areHeard || others.get().isEmpty());
  }

  WitnessedClock clock() {
    return clock;
  }

  /// One round, if the clock is in doubt. A single silent server cannot have served alone, unless
  /// it is the only other one.
  void ask(Duration patience) {
    hasBegun = true;
    if (!isInDoubt()) {
      areHeard = false;
      return;
    }
    List<HttpClient.Call> calls =
        others.get().stream().map(server -> client.send(server, "GET", PATH)).toList();
    long deadline = System.nanoTime() + patience.toNanos();
    int silent = 0;
    for (HttpClient.Call call : calls) {
      try {
        clock.hear(Instant.parse(NodeClient.await(call, deadline, MAX_BYTES).body()));
      } catch (DateTimeException noAnswer) {
        silent++;
      }
    }
    areHeard = isInDoubt() && (areHeard || silent <= (calls.size() > 1 ? 1 : 0));
  }

  private boolean isInDoubt() {
    Optional<Instant> reckoned = WitnessedClock.doubt(clock);
    if (isLogged.getAndSet(reckoned.isPresent()) != reckoned.isPresent()) {
      reckoned.ifPresentOrElse(
          time ->
              LOG.info(
                  "the clock is in doubt: it says {}, and {} was expected; martlet status says more",
                  clock.instant(),
                  time),
          () -> LOG.info("the clock is no longer in doubt"));
    }
    return reckoned.isPresent();
  }

  /// Begins a round in the background, if one is needed and none runs. Call it every second.
  public void look() {
    if (isAsking.get()) {
      return;
    }
    if (!isInDoubt()) {
      hasBegun = true;
      areHeard = false;
    } else if (isAsking.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("clock").start(this::askPatiently);
    }
  }

  private void askPatiently() {
    try {
      ask(Witnesses.OUT_OF_REACH);
    } catch (RuntimeException | Error e) {
      LOG.debug("the other servers could not be asked for their time", e);
      FatalErrors.passOn(e);
    } finally {
      isAsking.set(false);
    }
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      if (!request.target().equals(PATH)) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
        if (!hasBegun) {
          throw new Refused(503, "The server is starting");
        }
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
      if (request.method().equals("POST")) {
        clock.confirm();
      }
      byte[] time = clock.reckoned().toString().getBytes(UTF_8);
      return CompletableFuture.completedFuture(new Response(200, new Headers(), Body.of(time)));
    };
  }
}
