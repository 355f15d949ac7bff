package org.martlet.launcher.up;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.martlet.cli.user.S3Signature;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;

/// Sends typical requests for small objects over both APIs. The JVM stores what it learns about the
/// code from them, so that later starts reach full speed sooner.
///
/// It ends after a number of rounds, or when its time is up: a slow machine learns less, but the
/// build does not take longer.
///
/// - Errors: [IllegalStateException] if a request is refused or gets no answer.
/// - Threads: the caller's waits; each client has one.
final class TrainingLoad {
  private static final int CLIENTS = 16;
  private static final int BODY_BYTES = 4096;
  private static final int READS = 4;
  private static final int ROUNDS_A_LISTING = 50;
  private static final int MAX_ANSWER_BYTES = 1 << 20;
  private static final String CONTAINER = "/training";
  private static final Timeouts PATIENCE =
      new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(60));

  private final HttpClient client;
  private final Endpoint proxy;
  private final InstantSource clock;

  /// @param proxy of a cluster with the users of `up`
  TrainingLoad(HttpClient client, Endpoint proxy, InstantSource clock) {
    this.client = client;
    this.proxy = proxy;
    this.clock = clock;
  }

  /// The requests of a client in one API.
  private interface Api {
    Request request(String method, String path, Body body);
  }

  /// @param rounds each writes an object, reads it and deletes it
  /// @param time no round begins after this time
  /// @return the number of rounds
  int run(int rounds, Duration time) {
    Api swift = swift();
    Api s3 = new S3Signature("test:tester", "testing", proxy.toString(), clock.instant())::request;
    send(swift.request("PUT", CONTAINER, Body.empty()));
    Instant end = clock.instant().plus(time);
    AtomicInteger begun = new AtomicInteger();
    AtomicInteger done = new AtomicInteger();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        all.add(
            clients.submit(
                () -> {
                  int round = begun.getAndIncrement();
                  while (round < rounds && clock.instant().isBefore(end)) {
                    round(round % 2 == 0 ? swift : s3, round);
                    done.incrementAndGet();
                    round = begun.getAndIncrement();
                  }
                }));
      }
      all.forEach(TrainingLoad::await);
    }
    return done.get();
  }

  private Api swift() {
    Headers user = Headers.of("X-Auth-User", "test:tester", "X-Auth-Key", "testing");
    String token =
        send(Request.withoutBody("GET", "/auth/v1.0", user)).getOr("X-Auth-Token", "missing");
    return (method, path, body) ->
        new Request(method, "/v1/AUTH_test" + path, Headers.of("X-Auth-Token", token), body);
  }

  private void round(Api api, int number) {
    String object = CONTAINER + "/object-" + number;
    send(api.request("PUT", object, Body.of(new byte[BODY_BYTES])));
    for (int i = 0; i < READS; i++) {
      send(api.request("GET", object, Body.empty()));
      send(api.request("HEAD", object, Body.empty()));
    }
    if (number / 2 % ROUNDS_A_LISTING == 0) {
      send(api.request("GET", CONTAINER, Body.empty()));
    }
    send(api.request("DELETE", object, Body.empty()));
  }

  /// @return the answer's headers
  private Headers send(Request request) {
    Response response = client.send(proxy, request, PATIENCE).response().join();
    byte[] body = Bodies.readAll(response.body(), MAX_ANSWER_BYTES).join();
    // A busy machine may refuse some requests with 503. Then their objects are missing, and get 404
    // later.
    if (response.status() / 100 == 4 && response.status() != 404) {
      throw new IllegalStateException(
          "%s %s was answered %d: %s"
              .formatted(
                  request.method(),
                  request.target(),
                  response.status(),
                  new String(body, StandardCharsets.UTF_8)));
    }
    return response.headers();
  }

  private static void await(Future<?> client) {
    try {
      client.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the training load failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }
}
