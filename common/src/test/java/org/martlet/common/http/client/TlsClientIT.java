package org.martlet.common.http.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.server.Loopback;
import org.martlet.common.http.server.ServerTls;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.http.wire.TestLoops;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.tls.ClientTlsConfig;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TestAuthority;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.TlsProblem;

/// Whom the client speaks to over TLS, and what it says of others.
class TlsClientIT {
  private static final HttpHandler TELLS =
      request ->
          CompletableFuture.completedFuture(
              Response.text(200, request.isSecure() ? "secure" : "plain"));

  @TempDir private Path directory;
  private TestAuthority authority;

  @BeforeEach
  void found() throws IOException {
    authority = TestAuthority.in(directory, "authority");
  }

  private static Request get() {
    return Request.withoutBody("GET", "/", new Headers());
  }

  /// What the server is told, or why it cannot be.
  private static String ask(TlsFiles files, ClientTls client) throws Exception {
    try (ServerTls tls = ServerTls.open(ServerTlsConfig.with(files), InstantSource.system());
        Loopback loopback = Loopback.serving(TELLS, UnaryOperator.identity(), tls, client)) {
      return ask(loopback);
    }
  }

  private static String ask(Loopback loopback) throws Exception {
    HttpClient.Call call = loopback.send(get());
    try {
      return new String(Loopback.read(Loopback.get(call.response()).body()));
    } catch (java.util.concurrent.ExecutionException e) {
      HttpFault fault = HttpFault.of(e);
      assertThat(fault.kind()).isEqualTo(HttpFault.Kind.CONNECT);
      Loopback.await("the connection's end", () -> loopback.client().connections() == 0);
      return String.valueOf(fault.getMessage());
    }
  }

  @Test
  void aServerOfTheClusterIsSpokenTo() throws Exception {
    TlsFiles files = authority.issue("server", "127.0.0.1");
    assertThat(ask(files, ClientTls.of(authority.trusted()))).isEqualTo("secure");
  }

  @Test
  void aLinkIsMadeOverTlsToo() throws Exception {
    BackendSignature key = BackendSignature.with(new byte[32], InstantSource.system());
    HttpHandler tells =
        request ->
            CompletableFuture.completedFuture(Response.empty(request.isAdmitted() ? 204 : 200));
    TlsFiles files = authority.issue("server", "127.0.0.1");
    try (ServerTls tls = ServerTls.open(ServerTlsConfig.with(files), InstantSource.system());
        Loopback both =
            Loopback.serving(
                tells, UnaryOperator.identity(), tls, ClientTls.of(authority.trusted()))) {
      both.server().acceptLinks(key, host -> true);

      Loopback.await(
          "an answer over a link",
          () ->
              Loopback.get(
                          both.client()
                              .exchange(both.endpoint(), get(), Loopback.PATIENT, key)
                              .response())
                      .status()
                  == 204);
    }
  }

  @Test
  void aServerOfSomebodyElseIsNot() throws Exception {
    TlsFiles files = TestAuthority.in(directory, "stranger").issue("server", "127.0.0.1");
    assertThat(ask(files, ClientTls.of(authority.trusted())))
        .contains("cannot connect to 127.0.0.1:", "not signed by any CA in", "authority.pem");
  }

  @Test
  void aCertificateForAnotherServerIsRefused() throws Exception {
    TlsFiles files = authority.issue("server", "127.0.0.2", "node2.example.com");
    assertThat(ask(files, ClientTls.of(authority.trusted())))
        .contains("is for 127.0.0.2, node2.example.com, not for");
  }

  @Test
  void oneNameForAllServersWillDoWhereThatIsSaid() throws Exception {
    TlsFiles files = authority.issue("server", "storage.internal");
    assertThat(ask(files, named("storage.internal"))).isEqualTo("secure");
    assertThat(ask(files, named("other.internal")))
        .contains("storage.internal, not for server_name");
  }

  private ClientTls named(String name) throws TlsProblem {
    return ClientTls.of(
        new ClientTlsConfig(true, Optional.of(authority.certificates()), Optional.of(name)));
  }

  @Test
  void anExpiredCertificateIsCalledThat() throws Exception {
    TlsFiles files = authority.issue("server", TestAuthority.valid(-9, -1), "127.0.0.1");
    InstantSource then = InstantSource.fixed(TestAuthority.valid(-2, 0).from());
    try (ServerTls tls = ServerTls.open(ServerTlsConfig.with(files), then);
        Loopback loopback =
            Loopback.serving(
                TELLS, UnaryOperator.identity(), tls, ClientTls.of(authority.trusted()))) {
      assertThat(ask(loopback)).contains("has expired: it ends at 20");
    }
  }

  @Test
  void plainHttpIsNotFallenBackTo() throws Exception {
    try (Loopback plain = Loopback.serving(TELLS);
        ServerTls tls =
            ServerTls.open(
                ServerTlsConfig.with(authority.issue("server", "127.0.0.1")),
                InstantSource.system());
        Loopback loopback =
            Loopback.serving(
                TELLS, UnaryOperator.identity(), tls, ClientTls.of(authority.trusted()))) {
      HttpClient.Call call = loopback.client().send(plain.endpoint(), get(), Loopback.PATIENT);
      assertThat(Loopback.faultOf(call.response())).hasMessageContaining("does not speak TLS");
    }
  }

  @Test
  void aServerThatSaysNothingIsGivenUpInTime() throws Exception {
    try (ScriptedServer silent = ScriptedServer.running((peer, number) -> peer.readToEnd());
        ServerTls tls =
            ServerTls.open(
                ServerTlsConfig.with(authority.issue("server", "127.0.0.1")),
                InstantSource.system());
        Loopback loopback =
            Loopback.serving(
                TELLS, UnaryOperator.identity(), tls, ClientTls.of(authority.trusted()))) {
      Duration soon = Duration.ofMillis(300);
      HttpClient.Call call =
          loopback.client().send(silent.endpoint(), get(), new Timeouts(soon, soon, soon));
      assertThat(Loopback.faultOf(call.response())).hasMessageContaining("in time");
    }
  }

  /// Its kernel accepts at once, while a busy process may take long for the handshake.
  @Test
  void theHandshakeHasTheTimeOfAResponse() throws Exception {
    try (ScriptedServer silent = ScriptedServer.running((peer, number) -> peer.readToEnd());
        EventLoops loops = TestLoops.start(1);
        NettyHttpClient client =
            new NettyHttpClient(
                loops,
                HttpClientConfig.DEFAULT,
                ClientTls.of(authority.trusted()),
                new SimpleMeterRegistry())) {
      Duration response = Duration.ofMillis(1500);
      long began = System.nanoTime();
      HttpClient.Call call =
          client.send(
              silent.endpoint(), get(), new Timeouts(Duration.ofSeconds(1), response, response));
      assertThat(Loopback.faultOf(call.response())).hasMessageContaining("TLS in time");
      assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(response);
    }
  }

  @Test
  void authoritiesAndTheUseOfTlsChangeWhileItRuns() throws Exception {
    TestAuthority next = TestAuthority.in(directory, "next");
    TlsFiles files = next.issue("server", "127.0.0.1");
    ClientTls client = ClientTls.of(authority.trusted());
    assertThat(ask(files, client)).contains("not signed by any CA");
    Files.writeString(
        authority.certificates(),
        Files.readString(authority.certificates()) + Files.readString(next.certificates()));
    client.check();
    assertThat(ask(files, client)).isEqualTo("secure");
    client.change(ClientTlsConfig.NONE);
    assertThat(ask(files, client)).contains("HTTPS only");
  }

  @Test
  void aFileThatHasNoAuthoritiesIsToldAtOnce() {
    ClientTlsConfig config =
        new ClientTlsConfig(true, Optional.of(directory.resolve("none")), Optional.empty());
    assertThatThrownBy(() -> ClientTls.of(config))
        .isInstanceOf(TlsProblem.class)
        .hasMessageContaining("no such file");
  }
}
