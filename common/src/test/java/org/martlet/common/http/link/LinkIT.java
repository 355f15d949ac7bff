package org.martlet.common.http.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.http.server.Loopback.await;
import static org.martlet.common.http.server.Loopback.faultOf;
import static org.martlet.common.http.server.Loopback.get;
import static org.martlet.common.http.server.Loopback.read;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.client.HttpClientConfig;
import org.martlet.common.http.client.NettyHttpClient;
import org.martlet.common.http.server.Loopback;
import org.martlet.common.http.server.ServerTimeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;

class LinkIT {
  private static final byte[] SECRET = "the secret of a cluster".getBytes(UTF_8);
  private static final byte[] OTHER = "the secret of another one".getBytes(UTF_8);

  /// So many requests with a short body fit into the window of a device.
  private static final int WINDOW = 127;

  private final ClusterSecret serverSecret = new ClusterSecret(SECRET);
  private final BackendSignature serverKey =
      BackendSignature.with(serverSecret, InstantSource.system());
  private final BackendSignature clientKey = BackendSignature.with(SECRET, InstantSource.system());
  private final CompletableFuture<Void> unhung = new CompletableFuture<>();
  private final CompletableFuture<Void> slowAnswer = new CompletableFuture<>();
  private final AtomicInteger hungOnLink = new AtomicInteger();
  private final AtomicInteger hungAsHttp = new AtomicInteger();
  private final AtomicInteger upgrades = new AtomicInteger();
  private Loopback both;

  @BeforeEach
  void start() throws IOException {
    both = Loopback.serving(this::handle);
  }

  @AfterEach
  void stop() {
    unhung.complete(null);
    both.close();
  }

  /// Echoes the body, or sends as many bytes as `Length` says. Devices `hung` and `slow` wait.
  private CompletableFuture<Response> handle(ServerRequest asked) {
    Request request = asked.request();
    if (request.target().equals("/healthcheck")) {
      upgrades.incrementAndGet();
      return CompletableFuture.completedFuture(Response.empty(200));
    }
    try {
      serverKey.check(asked);
    } catch (Refused e) {
      return CompletableFuture.completedFuture(Response.empty(401));
    }
    if (request.target().equals("/hung/refused")) {
      return CompletableFuture.completedFuture(Response.empty(507));
    }
    CompletableFuture<?> turn = CompletableFuture.completedFuture(null);
    if (request.target().startsWith("/hung/")) {
      (asked.isAdmitted() ? hungOnLink : hungAsHttp).incrementAndGet();
      turn = unhung;
    } else if (request.target().startsWith("/slow/")) {
      turn = slowAnswer;
    }
    Headers headers =
        Headers.of(
            "Way",
            asked.isAdmitted() ? "link" : "http",
            "Seen",
            request.method() + " " + request.target() + " " + request.headers().get("Host"),
            "From",
            asked.remoteAddress().toString());
    int status = asked.isAdmitted() && request.target().startsWith("/moved/") ? 421 : 200;
    String length = request.headers().get("Length");
    return Bodies.readAll(request.body(), 1 << 20)
        .thenCombine(
            turn,
            (body, now) ->
                new Response(
                    status,
                    headers,
                    Body.of(length == null ? body : new byte[Integer.parseInt(length)])));
  }

  private HttpClient.Call call(String target, byte[] body, Timeouts timeouts, String... headers) {
    Request request = new Request("PUT", target, Headers.of(headers), Body.of(body));
    return both.client().exchange(both.endpoint(), request, timeouts, clientKey);
  }

  private HttpClient.Call call(String target, String... headers) {
    return call(target, new byte[0], Loopback.PATIENT, headers);
  }

  private HttpClient.Call callWithBody(String target) {
    return call(target, new byte[1], Loopback.PATIENT);
  }

  private static String way(HttpClient.Call call) throws Exception {
    Response response = get(call.response());
    read(response.body());
    return response.headers().getOr("Way", "status " + response.status());
  }

  private void awaitLink() {
    both.server().acceptLinks(serverKey, host -> true);
    await("a link", () -> way(call("/d/o")).equals("link"));
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "8, 4"})
  void aLargerMachineSpreadsTheDevicesOverMoreLinks(int processors, int links) throws Exception {
    awaitLink();
    Set<String> connections = new HashSet<>();
    try (EventLoops loops = EventLoops.start(processors);
        HttpClient client = new NettyHttpClient(loops, HttpClientConfig.DEFAULT)) {
      for (int device = 1; device <= 8; device++) {
        String target = "/d" + device + "/o";
        await(
            "a link for " + target,
            () -> {
              Request request = Request.withoutBody("GET", target, new Headers());
              Response response =
                  get(
                      client
                          .exchange(both.endpoint(), request, Loopback.PATIENT, clientKey)
                          .response());
              read(response.body());
              boolean isLinked = response.headers().getOr("Way", "").equals("link");
              if (isLinked) {
                connections.add(response.headers().getOr("From", ""));
              }
              return isLinked;
            });
      }
    }
    assertThat(connections).hasSize(links);
  }

  @Test
  void oneConnectionCarriesManyRequestsAndEachGetsItsOwnAnswer() throws Exception {
    awaitLink();
    Random random = new Random(1);
    List<byte[]> bodies = new ArrayList<>();
    List<HttpClient.Call> calls = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      bodies.add(new byte[i % 20 == 0 ? Frame.MAX_BODY : random.nextInt(3000)]);
      random.nextBytes(bodies.getLast());
      calls.add(call("/d" + i % 7 + "/o" + i, bodies.getLast(), Loopback.PATIENT));
    }
    List<String> connections = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      Response response = get(calls.get(i).response());
      assertThat(read(response.body())).isEqualTo(bodies.get(i));
      assertThat(response.headers().get("Seen"))
          .isEqualTo("PUT /d" + i % 7 + "/o" + i + " " + both.endpoint());
      if (response.headers().getOr("Way", "").equals("link")) {
        connections.add(response.headers().get("From"));
      }
    }
    // Which requests a busy machine sends as HTTP is open.
    assertThat(connections).isNotEmpty().containsOnly(connections.getFirst());
  }

  @Test
  void whatIsTooLongForAFrameGoesAsHttp() throws Exception {
    awaitLink();
    assertThat(way(call("/d/o", "Length", "" + Frame.MAX_BODY))).isEqualTo("link");
    Response longer = get(call("/d/o", "Length", "" + (Frame.MAX_BODY + 1)).response());
    assertThat(longer.headers().get("Way")).isEqualTo("http");
    assertThat(read(longer.body())).hasSize(Frame.MAX_BODY + 1);

    assertThat(way(call("/d/o", new byte[Frame.MAX_BODY + 1], Loopback.PATIENT))).isEqualTo("http");
    assertThat(way(call("/d/o", "Odd", " blanks "))).isEqualTo("http");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServerWithoutLinksUnderThisNameIsAskedForOneOnlyOnce(boolean hasAnotherName)
      throws Exception {
    if (hasAnotherName) {
      both.server().acceptLinks(serverKey, "another:6200"::equals);
    }
    for (int i = 0; i < 20; i++) {
      assertThat(way(call("/d/o"))).isEqualTo("http");
    }
    await("the question", () -> upgrades.get() > 0);
    assertThat(way(call("/d/o"))).isEqualTo("http");
    assertThat(upgrades).hasValue(1);
  }

  @Test
  void aHungDeviceFillsOnlyItsOwnWindow() throws Exception {
    awaitLink();
    List<HttpClient.Call> waiting = new ArrayList<>();
    HttpClient.Call slow = call("/slow/o");
    for (int i = 0; i < 150; i++) {
      waiting.add(call("/hung/o"));
    }
    await("all have arrived", () -> hungOnLink.get() + hungAsHttp.get() == 150);
    assertThat(hungOnLink.get()).isLessThanOrEqualTo(128);
    // This answer ends the link's silence, however long the machine has taken.
    slowAnswer.complete(null);
    assertThat(way(slow)).isEqualTo("link");
    assertThat(way(call("/d/o"))).isEqualTo("link");

    unhung.complete(null);
    for (HttpClient.Call call : waiting) {
      assertThat(way(call)).isIn("link", "http");
    }
  }

  @Test
  void aBurstWaitsForTheLinkInsteadOfOpeningAConnectionForEachRequest() throws Exception {
    awaitLink();
    List<HttpClient.Call> burst = new ArrayList<>();
    for (int i = 0; i < 600; i++) {
      burst.add(callWithBody("/hung/o" + i));
    }
    assertThat(way(call("/d/o"))).isEqualTo("link");
    await("a full window", () -> hungOnLink.get() == WINDOW && hungAsHttp.get() >= 64);
    assertThat(both.client().connections()).isLessThan(70);

    unhung.complete(null);
    for (HttpClient.Call call : burst) {
      assertThat(way(call)).isIn("link", "http");
    }
    assertThat(hungOnLink.get() + hungAsHttp.get()).isEqualTo(600);
  }

  @Test
  void aRequestThatEndsWhileItWaitsIsNeverSent() throws Exception {
    awaitLink();
    List<HttpClient.Call> ahead = new ArrayList<>();
    for (int i = 0; i < WINDOW + 64; i++) {
      ahead.add(callWithBody("/hung/o"));
    }
    HttpClient.Call givenUp = call("/hung/given-up");
    Duration shortly = Duration.ofMillis(50);
    HttpClient.Call hasty =
        call("/hung/hasty", new byte[1], new Timeouts(Duration.ofSeconds(20), shortly, shortly));
    ahead.add(call("/hung/last"));
    assertThat(faultOf(hasty.response()).kind()).isEqualTo(HttpFault.Kind.EXHAUSTED);
    givenUp.abort();

    unhung.complete(null);
    for (HttpClient.Call call : ahead) {
      assertThat(way(call)).isIn("link", "http");
    }
    assertThat(hungOnLink.get() + hungAsHttp.get()).isEqualTo(ahead.size());
  }

  /// Its server can then say at once that it hangs.
  @Test
  void aDeviceWhoseWindowIsFullOfOverdueRequestsIsAskedAsHttp() throws Exception {
    awaitLink();
    HttpClient.Call slow = call("/slow/o");
    Duration soon = Duration.ofSeconds(1);
    List<HttpClient.Call> stuck = new ArrayList<>();
    for (int i = 0; i <= WINDOW; i++) {
      stuck.add(call("/hung/o", new byte[0], new Timeouts(soon, soon, soon)));
    }
    await("all have arrived", () -> hungOnLink.get() + hungAsHttp.get() == stuck.size());
    slowAnswer.complete(null);
    assertThat(way(slow)).isIn("link", "http");
    assertThat(faultOf(stuck.getLast().response()).kind()).isEqualTo(HttpFault.Kind.TIMEOUT);

    assertThat(way(call("/hung/refused"))).isEqualTo("status 507");
  }

  @Test
  void requestsThatWaitForALinkGoAsHttpWhenItEnds() throws Exception {
    awaitLink();
    List<HttpClient.Call> burst = new ArrayList<>();
    for (int i = 0; i < 220; i++) {
      burst.add(callWithBody("/hung/o"));
    }
    // From now on, not even a silent link leaves another request to HTTP.
    await("all that may go as HTTP", () -> hungAsHttp.get() == 64);
    assertThat(way(call("/moved/o"))).isEqualTo("http");
    await("all have arrived", () -> hungOnLink.get() + hungAsHttp.get() == burst.size());
  }

  @Test
  void aRequestTimesOutAndItsSilentLinkIsReplaced() throws Exception {
    awaitLink();
    String before = get(call("/d/o").response()).headers().get("From");
    Duration shortly = Duration.ofMillis(50);
    Timeouts hasty = new Timeouts(Duration.ofSeconds(20), shortly, shortly);
    assertThat(faultOf(call("/hung/o", new byte[1], hasty).response()).kind())
        .isEqualTo(HttpFault.Kind.TIMEOUT);

    awaitLink();
    assertThat(get(call("/d/o").response()).headers().get("From")).isNotEqualTo(before);
  }

  @Test
  void aRequestThatIsGivenUpLeavesTheLinkToTheOthers() throws Exception {
    awaitLink();
    HttpClient.Call wanted = call("/hung/p");
    HttpClient.Call unwanted = call("/hung/o");
    await("both have arrived", () -> hungOnLink.get() + hungAsHttp.get() == 2);
    unwanted.abort();
    assertThat(faultOf(unwanted.response()).kind()).isEqualTo(HttpFault.Kind.ABORTED);
    unhung.complete(null);
    assertThat(way(wanted)).isEqualTo("link");
  }

  @Test
  void aLinkToTheWrongMachineIsLeft() throws Exception {
    awaitLink();
    assertThat(way(call("/moved/o"))).isEqualTo("http");
  }

  @Test
  void aLinkEndsWithItsSecretAndItsRequestsLearnWhy() {
    awaitLink();
    serverSecret.change(OTHER, null);
    await("a refusal", () -> way(call("/d/o")).equals("status 401"));
  }

  @Test
  void aServerThatStopsAnswersWhatRunsAndIsThenKnownToBeAway() throws Exception {
    both.close();
    both = Loopback.serving(this::handle, config -> config.withTimeouts(ServerTimeouts.DEFAULT));
    awaitLink();
    HttpClient.Call running = call("/hung/o");
    await("it has arrived", () -> hungOnLink.get() == 1);
    Thread stopping = Thread.ofPlatform().start(both.server()::close);
    await("the door is shut", () -> !both.server().localDoor().isOpen());
    unhung.complete(null);
    assertThat(way(running)).isEqualTo("link");
    stopping.join();

    await("no connection", () -> !both.client().isConnected(both.endpoint()));
    assertThat(faultOf(call("/d/o").response()).kind()).isEqualTo(HttpFault.Kind.CONNECT);
  }

  @Test
  void aLinkIsServedDuringTheGraceAndThenLeft() throws Exception {
    both.close();
    Duration grace = Duration.ofSeconds(20);
    both =
        Loopback.serving(
            this::handle, config -> config.withTimeouts(config.timeouts().withGrace(grace)));
    awaitLink();
    Thread stopping = Thread.ofPlatform().start(both.server()::close);
    await("the door is shut", () -> !both.server().localDoor().isOpen());

    assertThat(way(call("/d/o"))).isEqualTo("link");
    both.server().hurry();
    stopping.join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"no proof", "another secret", "another challenge", "a long frame"})
  void aStrangerGetsNoRequestThrough(String attempt) throws IOException {
    both.server().acceptLinks(serverKey, "h"::equals);
    try (Socket socket = new Socket("127.0.0.1", both.server().port())) {
      socket.setSoTimeout(20_000);
      String head =
          "GET /healthcheck HTTP/1.1\r\nHost: h\r\nUpgrade: " + LinkUpgrade.PROTOCOL + "\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      String challenge = challenge(socket.getInputStream());
      BackendSignature other = BackendSignature.with(OTHER, InstantSource.system());
      ByteBuffer out = ByteBuffer.allocate(500);
      switch (attempt) {
        case "another secret" -> put(out, new Frame.Proof(Chunk.of(other.prove("h", challenge))));
        case "another challenge" -> put(out, new Frame.Proof(Chunk.of(clientKey.prove("h", "0"))));
        case "a long frame" -> out.put(HexFormat.of().parseHex("00010000"));
        default -> {}
      }
      put(out, new Frame.Ask(1, "GET", "/hung/o", new Headers(), Chunk.END));
      socket.getOutputStream().write(out.array(), 0, out.position());

      assertThat(socket.getInputStream().read()).isEqualTo(-1);
      assertThat(hungOnLink).hasValue(0);
    }
  }

  @Test
  void aPeerOfAnotherGenerationGetsNoLink() throws IOException {
    both.server().acceptLinks(serverKey, "h"::equals);
    try (Socket socket = new Socket("127.0.0.1", both.server().port())) {
      socket.setSoTimeout(20_000);
      String head = "GET /healthcheck HTTP/1.1\r\nHost: h\r\nUpgrade: martlet-link/1\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      assertThat(socket.getInputStream().readNBytes(12))
          .asString(UTF_8)
          .startsWith("HTTP/1.1 ")
          .doesNotEndWith("101");
    }
  }

  private static void put(ByteBuffer out, Frame frame) {
    out.put(new FrameCodec().head(frame)).put(frame.body().bytes());
  }

  private static String challenge(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) in.readNBytes(1)[0]);
    }
    assertThat(head).startsWith("HTTP/1.1 101 ");
    return head.toString().replaceAll("(?s).*Challenge: (\\w+).*", "$1");
  }
}
