package org.martlet.common.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.link.Frame;
import org.martlet.common.http.link.Frames;
import org.martlet.common.protocol.BackendSignature;

/// A [BatchingClient] and the [BatchHandler]s of some servers, without sockets.
class BatchingClientTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration LONGEST_WAIT = Duration.ofHours(1);
  private static final Timeouts TIMEOUTS = new Timeouts(LONG, LONG, LONG);

  private final BackendSignature signature =
      BackendSignature.with(new byte[32], InstantSource.system());
  private final AtomicLong nanos = new AtomicLong();
  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final List<String> served = new CopyOnWriteArrayList<>();
  private final CountDownLatch allWait = new CountDownLatch(1);
  private final HttpHandler batches = new BatchHandler(signature, this::serve, nanos::get);
  private volatile HttpHandler server = batches;
  private volatile Function<Request, Response> service = one -> Response.text(200, one.target());

  private final BatchingClient client =
      new BatchingClient(
          new CallEnvironment(
              new Direct(), signature, TIMEOUTS, Budget.unlimited(), Priority.SERVICE),
          LONGEST_WAIT,
          nanos::get,
          pause -> allWait.await());

  private record Arrived(Request request) implements ServerRequest {
    @Override
    public InetSocketAddress remoteAddress() {
      return new InetSocketAddress(0);
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  private final class Direct implements HttpClient {
    private record Sent(CompletableFuture<Response> response) implements Call {
      @Override
      public void abort() {}
    }

    @Override
    public Call send(Endpoint to, Request request, Timeouts timeouts) {
      sent.add(request.rawPath());
      return new Sent(server.handle(new Arrived(request)));
    }

    @Override
    public Upload open(Endpoint to, Request request, Timeouts timeouts) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private CompletableFuture<Response> serve(ServerRequest one) {
    signature.check(one);
    if (one.request().rawPath().equals(BatchHandler.PATH)) {
      return CompletableFuture.completedFuture(Response.empty(400));
    }
    served.add(one.request().method() + " " + one.request().target());
    return CompletableFuture.completedFuture(service.apply(one.request()));
  }

  private CompletableFuture<Response> send(int machine, String method, String target) {
    Request request = Request.withoutBody(method, target, new Headers());
    return client.send(new Endpoint("127.0.0.1", 6200 + machine), request, TIMEOUTS).response();
  }

  private List<Response> readAll(int count, int servers, int devices) {
    List<CompletableFuture<Response>> all =
        IntStream.range(0, count)
            .mapToObj(i -> send(i % servers, "GET", "/d" + i % devices + "/" + i))
            .toList();
    allWait.countDown();
    return all.stream().map(CompletableFuture::join).toList();
  }

  private static String text(Response response) {
    return new String(Bodies.readAll(response.body(), 1 << 20).join(), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(ints = {120, 1200})
  void eachServerGetsOneBatchAndEachCallerItsOwnResponse(int count) {
    List<Response> responses = readAll(count, 12, 1);
    IntStream.range(0, count)
        .forEach(i -> assertThat(text(responses.get(i))).isEqualTo("/d0/" + i));
    assertThat(sent).hasSize(12).containsOnly(BatchHandler.PATH);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void aRequestThatHasWaitedTooLongIsNotSent(int count) {
    List<CompletableFuture<Response>> old =
        IntStream.range(0, count).mapToObj(i -> send(0, "DELETE", "/d0/old" + i)).toList();
    nanos.addAndGet(LONGEST_WAIT.toNanos() + 1);
    allWait.countDown();

    old.forEach(
        one ->
            assertThat(one)
                .failsWithin(LONG)
                .withThrowableThat()
                .withMessageContaining("waited too long"));
    assertThat(send(0, "DELETE", "/d0/new").join().status()).isEqualTo(200);
    assertThat(served).containsExactly("DELETE /d0/new");
  }

  @Test
  void callersKeepTheirPriorityOnTheDisks() {
    assertThat(client.environment().priority()).isEqualTo(Priority.SERVICE);
  }

  @Test
  void aServerThatRefusesABatchGetsItsRequestsOneByOne() {
    server = this::serve;
    assertThat(readAll(50, 1, 1)).allMatch(Response::isSuccess);
    assertThat(sent).hasSize(51).containsOnlyOnce(BatchHandler.PATH);
  }

  @Test
  void whatASlowDeviceHasNotBegunIsSentAgainAndRunsOnce() {
    service =
        one -> {
          nanos.addAndGet(LONG.toNanos() / 45);
          return Response.empty(204);
        };
    assertThat(readAll(30, 1, 1)).allMatch(Response::isSuccess);
    assertThat(served).isEqualTo(IntStream.range(0, 30).mapToObj(i -> "GET /d0/" + i).toList());
    assertThat(sent).hasSize(3);
  }

  @Test
  void aDeviceThatFailsSlowlyHoldsUpOneBatchOnly() {
    service =
        one -> {
          nanos.addAndGet(LONG.toNanos() / 4);
          return Response.empty(503);
        };
    assertThat(readAll(30, 1, 1)).allMatch(response -> response.status() == 503);
    assertThat(served).hasSize(1);
  }

  @Test
  void changesOfOneObjectKeepTheirOrder() {
    List<String> methods = List.of("POST", "PUT", "DELETE");
    List<CompletableFuture<Response>> all = new ArrayList<>();
    methods.forEach(
        method -> IntStream.range(0, 200).forEach(i -> all.add(send(0, method, "/d/" + i))));
    allWait.countDown();
    all.forEach(CompletableFuture::join);
    for (int i = 0; i < 200; i++) {
      String path = " /d/" + i;
      assertThat(served).containsSubsequence("POST" + path, "PUT" + path, "DELETE" + path);
    }
  }

  @Test
  void aLongResponseComesAlone() {
    service = one -> Response.text(200, "x".repeat(one.target().endsWith("/1") ? 100_000 : 1));
    assertThat(readAll(3, 1, 1).stream().map(one -> text(one).length()))
        .containsExactly(1, 100_000, 1);
  }

  @Test
  void aServerThatIsAwayFailsAllItsRequests() {
    server = any -> CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "away"));
    assertThatThrownBy(() -> readAll(30, 1, 1)).hasRootCauseMessage("away");
    assertThat(sent).hasSize(1);
  }

  @Test
  void aBatchNeedsASignatureAndADamagedOneIsRefusedOrAnswered() {
    HttpHandler any = one -> CompletableFuture.completedFuture(Response.empty(204));
    byte[] good =
        Frames.encode(
            IntStream.range(0, 3)
                .mapToObj(
                    id -> new Frame.Ask(id, "HEAD", "/d/" + id, Headers.of("A", "b"), Chunk.END))
                .toList());
    Request unsigned = new Request("POST", "/batch?patience=1", new Headers(), Body.of(good));
    assertThat(batches.handle(new Arrived(unsigned)).join().status()).isEqualTo(401);
    HttpHandler open =
        new BatchHandler(BackendSignature.none(InstantSource.system()), any, nanos::get);
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      byte[] bad = Arrays.copyOf(good, good.length - random.nextInt(3));
      bad[random.nextInt(bad.length)] = (byte) random.nextInt();
      Request request = new Request("POST", "/batch?patience=60000", new Headers(), Body.of(bad));
      assertThat(open.handle(new Arrived(request)).join().status()).isIn(200, 400);
    }
  }
}
