package org.martlet.launcher.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Response;
import org.martlet.common.http.server.HttpServer;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.RequestLog;
import org.martlet.common.http.server.ServerMeters;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.model.ClusterSecret;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.control.admission.Authority;
import org.martlet.control.admission.JoinClient;
import org.martlet.control.admission.JoinPage;
import org.martlet.control.admission.JoinResponse;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.admission.JoinToken;
import org.martlet.control.admission.OpenTokens;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.machine.Home;
import org.martlet.control.machine.HomeEncryption;
import org.martlet.control.operator.UserMistake;
import org.martlet.launcher.admission.Founded;

/// Both ends of the request with which a machine joins.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdmissionIT {
  private static final InstantSource REAL = InstantSource.system();
  private static final Instant EXPIRY = Instant.parse("2030-01-01T00:00:00Z");
  private static final JoinSecret SHARED = joinSecret("0123456789abcdef0123456789abcdef");
  private static final HttpHandler NOTHING =
      server -> CompletableFuture.completedFuture(Response.empty(404));

  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<String> credentialsSeen = new CopyOnWriteArrayList<>();
  private volatile Instant now;
  private EventLoops loops;
  private Home ours;
  private Home theirs;
  private JoinToken token;

  @BeforeAll
  void found(@TempDir Path work) throws IOException {
    loops = TestLoops.start(2);
    open.add(loops);
    ours = Founded.in(work.resolve("ours"), "10.0.0.11", REAL);
    theirs = Founded.in(work.resolve("theirs"), "10.0.0.11", REAL);
    token = new OpenTokens(ours).issue(EXPIRY);
  }

  @BeforeEach
  void reset() {
    now = EXPIRY.minusSeconds(1);
    credentialsSeen.clear();
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  private static JoinSecret joinSecret(String text) {
    return JoinSecret.in(Map.of(JoinSecret.VARIABLE, text)).orElseThrow();
  }

  private static ClusterSecret secret(Home home) {
    return ServerFiles.cluster(home.clusterFile()).secret();
  }

  private HttpHandler page(Home home, Optional<JoinSecret> shared) throws IOException {
    return new JoinPage(home, secret(home), shared, () -> now, Runnable::run).before(NOTHING);
  }

  /// @param shown whose certificate the server has
  private JoinClient serve(Optional<Home> shown, HttpHandler handler) throws IOException {
    Optional<ServerTls> tls = Optional.empty();
    if (shown.isPresent()) {
      tls = Optional.of(ServerTls.open(ServerTlsConfig.with(shown.get().certificate()), REAL));
      open.add(tls.get());
    }
    HttpServer server =
        HttpServer.start(
            HttpServerConfig.on("127.0.0.1", 0),
            tls,
            loops,
            request -> {
              Optional.ofNullable(request.request().headers().get("Authorization"))
                  .ifPresent(credentialsSeen::add);
              return handler.handle(request);
            },
            ServerMeters.unseen(),
            RequestLog.NONE,
            REAL);
    open.add(server);
    return new JoinClient(new Endpoint("127.0.0.1", server.port()));
  }

  private JoinClient member(Home home, Optional<JoinSecret> shared) throws IOException {
    return serve(Optional.of(home), page(home, shared));
  }

  private static String denial(JoinClient.Outcome outcome) {
    assertThat(outcome).isInstanceOf(JoinClient.Denied.class);
    return ((JoinClient.Denied) outcome).why();
  }

  /// As if a variable had set the suffix of the hash on the first machine.
  @Test
  void aMachineThatWouldHashNamesDifferentlyIsRefused(@TempDir Path fresh) throws IOException {
    String json =
        new String(JoinResponse.from(ours).toJson(), UTF_8)
            .replace(ours.machine().cluster(), theirs.machine().cluster());
    assertThatThrownBy(() -> JoinResponse.parse(json.getBytes(UTF_8)).storeIn(new Home(fresh)))
        .hasMessageContaining("hash_suffix");
  }

  @Test
  void aTokenAdmitsMachinesUntilItExpires(@TempDir Path fresh) throws IOException {
    JoinClient client = member(ours, Optional.empty());
    Home home = new Home(fresh);
    for (int attempt = 0; attempt < 2; attempt++) {
      ((JoinClient.Admitted) client.ask(token)).response().storeIn(home);
    }
    assertThat(home.clusterFile()).hasSameTextualContentAs(ours.clusterFile());
    assertThat(token.isOf(Authority.of(home).certificate())).isTrue();
    assertThatThrownBy(() -> JoinResponse.from(theirs).storeIn(home))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining("secrets of another cluster");

    now = EXPIRY;
    assertThat(denial(client.ask(token))).contains("expired at 2030-01-01T00:00:00Z", "invite");
  }

  @Test
  void anotherClusterIsSentNoCredential() throws IOException {
    JoinClient client = member(theirs, Optional.of(joinSecret("x".repeat(32))));
    assertThat(denial(client.ask(token))).contains("another cluster");
    assertThat(denial(client.ask(SHARED))).contains("another join secret");
    assertThat(credentialsSeen).isEmpty();
  }

  @Test
  void aServerThatOnlyPassesOnTheRightAuthorityIsSentNoCredential() throws IOException {
    JoinClient client = serve(Optional.of(theirs), page(ours, Optional.of(SHARED)));
    assertThat(denial(client.ask(token))).contains("has not signed its certificate");
    assertThat(denial(client.ask(SHARED))).contains("has not signed its certificate");
    assertThat(credentialsSeen).isEmpty();
  }

  @Test
  void knowingTheAuthorityIsNotEnoughToMakeAToken(@TempDir Path work) throws IOException {
    Home forger = Founded.in(work, "127.0.0.1", REAL);
    forger.write(forger.authority(), Files.readString(ours.authority()));
    forger.write(Authority.keyFile(forger), Files.readString(Authority.keyFile(ours)));
    JoinToken made = new OpenTokens(forger).issue(EXPIRY);
    assertThat(denial(member(ours, Optional.of(SHARED)).ask(made))).contains("present secret");
  }

  @Test
  void aJoinSecretWorksWhileTheServerHasItAndIsNeverSent() throws IOException {
    now = EXPIRY.plus(Duration.ofDays(1000));
    assertThat(member(ours, Optional.of(SHARED)).ask(SHARED))
        .isInstanceOf(JoinClient.Admitted.class);
    assertThat(credentialsSeen).singleElement().asString().doesNotContain("0123456789abcdef");
    assertThat(denial(member(ours, Optional.empty()).ask(SHARED))).contains("or without one");

    var authority = Authority.of(ours).certificate();
    assertThat(SHARED.accepts(JoinSecret.SCHEME + SHARED.voucher(authority), authority)).isFalse();
  }

  @Test
  void aClusterOfAnotherGenerationIsSentNoCredential() throws IOException {
    HttpHandler page = page(ours, Optional.empty());
    HttpHandler earlier =
        request ->
            page.handle(request)
                .whenComplete(
                    (response, fault) -> response.headers().remove(ProtocolGeneration.HEADER));
    assertThat(denial(serve(Optional.of(ours), earlier).ask(token)))
        .contains("an earlier protocol generation", "install the cluster's release here");
    assertThat(credentialsSeen).isEmpty();
  }

  @Test
  void aMachineOfAnotherGenerationGetsNoSecrets() throws IOException {
    HttpHandler page = page(ours, Optional.empty());
    HttpHandler fromEarlier =
        request -> {
          request.request().headers().remove(ProtocolGeneration.HEADER);
          return page.handle(request);
        };
    assertThat(denial(serve(Optional.of(ours), fromEarlier).ask(token)))
        .contains("and this machine another one", "install the cluster's release here");
  }

  @Test
  void aServerOfNoClusterCountsAsAbsent() throws IOException {
    assertThat(serve(Optional.of(ours), NOTHING).ask(token)).isInstanceOf(JoinClient.Absent.class);
    assertThat(serve(Optional.empty(), NOTHING).ask(token)).isInstanceOf(JoinClient.Absent.class);
    assertThat(credentialsSeen).isEmpty();
  }

  @Test
  void aDamagedWelcomeIsRefusedWithoutShowingItsSecrets() throws IOException {
    byte[] whole = JoinResponse.from(ours).toJson();
    String key = Files.readAllLines(Authority.keyFile(ours)).get(1);
    Random random = new Random(28);
    for (int round = 0; round < 200; round++) {
      byte[] cut = Arrays.copyOf(whole, random.nextInt(Math.min(whole.length, 3000)));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> JoinResponse.parse(cut))
          .withMessageNotContaining(key)
          .withNoCause();
    }
  }

  @Test
  void aNewMachineGetsTheMasterKeysAndLosesNoneOfItsOwn(@TempDir Path fresh) throws IOException {
    JoinResponse response = JoinResponse.parse(JoinResponse.from(ours).toJson());
    Home home = new Home(fresh);
    response.storeIn(home);
    response.storeIn(home);
    assertThat(HomeEncryption.of(home)).isEqualTo(HomeEncryption.of(ours));
    assertThat(home.keyFile()).hasSameTextualContentAs(ours.keyFile());

    home.write(home.keyFile(), HomeEncryption.of(theirs).keys().reveal());
    assertThatThrownBy(() -> response.storeIn(home)).hasMessageContaining("to a safe place");
    assertThat(home.keyFile()).hasSameTextualContentAs(theirs.keyFile());
  }
}
