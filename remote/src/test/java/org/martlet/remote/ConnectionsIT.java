package org.martlet.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.remote.ScriptedStore.assertFails;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.tls.NewCertificate;
import org.martlet.identity.OutgoingProxy;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.remote.connect.Connections;
import org.martlet.remote.wire.Transport;

class ConnectionsIT {
  private static final Duration PATIENT = Duration.ofMinutes(1);

  private final NewCertificate certificate =
      NewCertificate.selfSigned(
          "old",
          List.of("127.0.0.1"),
          new NewCertificate.Validity(Instant.EPOCH, Instant.now().plusSeconds(3600)));
  private final Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
  private final EventLoops loops = EventLoops.start(1);
  private HttpsServer server;

  @BeforeEach
  void start() throws Exception {
    byte[] key =
        Base64.getMimeDecoder().decode(certificate.keyPem().replaceAll("-----.*-----", ""));
    KeyStore keys = KeyStore.getInstance("JKS");
    keys.load(null, null);
    keys.setKeyEntry(
        "old",
        KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
        new char[0],
        new Certificate[] {certificate.certificate()});
    KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
    managers.init(keys, new char[0]);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::respond);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.start();
  }

  /// An object lacks its last byte.
  private void respond(HttpExchange exchange) throws IOException {
    clients.add(exchange.getRemoteAddress());
    boolean stalls = exchange.getRequestURI().getPath().equals("/b/o");
    exchange.getResponseHeaders().add("ETag", "e");
    exchange.getResponseHeaders().add("Last-Modified", HttpDate.format(0));
    exchange.sendResponseHeaders(200, ScriptedStore.BUCKETS.length() + (stalls ? 1 : 0));
    exchange.getResponseBody().write(ScriptedStore.BUCKETS.getBytes(UTF_8));
    exchange.getResponseBody().flush();
    if (!stalls) {
      exchange.close();
    }
  }

  @AfterEach
  void stop() {
    server.stop(0);
    loops.close();
  }

  private Source source(Connections connections, String host, boolean withCa) {
    String url = "https://" + host + ":" + server.getAddress().getPort();
    return connections
        .connector(InstantSource.system())
        .open(
            new Remote(
                RemoteKind.S3,
                url,
                "us-east-1",
                new RemoteAccess(
                    url,
                    Optional.of("key"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    "secret",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(certificate.certificatePem()).filter(pem -> withCa),
                    Optional.empty(),
                    List.of(),
                    false)));
  }

  @Test
  void keepsAConnectionOnlyForTheRemotesThatTrustIt() throws Exception {
    try (Connections connections =
        new Connections(
            loops, new Timeouts(PATIENT, PATIENT, PATIENT), OutgoingProxy.Choice.NONE)) {
      for (int i = 0; i < 10; i++) {
        assertThat(source(connections, "127.0.0.1", true).buckets("")).hasSize(1);
      }
      assertThat(clients).hasSizeLessThan(3);
      assertFails(
          Kind.UNAVAILABLE,
          "not trusted",
          () -> source(connections, "127.0.0.1", false).buckets(""));
      assertFails(
          Kind.UNAVAILABLE,
          "not trusted",
          () -> source(connections, "localhost", true).buckets(""));
    }
  }

  /// Takes one connection: notes its first head, answers, and hands the socket over.
  private static final class Peer implements AutoCloseable {
    interface Then {
      void go(Socket client) throws IOException;
    }

    final CompletableFuture<String> head = new CompletableFuture<>();
    final ServerSocket socket = new ServerSocket(0, 9, InetAddress.getByName("127.0.0.1"));

    Peer(String answer, Then then) throws IOException {
      Thread.startVirtualThread(
          () -> {
            try (Socket client = socket.accept()) {
              var text = new StringBuilder();
              while (text.indexOf("\r\n\r\n") < 0) {
                text.append((char) client.getInputStream().readNBytes(1)[0]);
              }
              head.complete(text.toString());
              client.getOutputStream().write(answer.getBytes(UTF_8));
              then.go(client);
            } catch (IOException e) {
              head.completeExceptionally(e);
            }
          });
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private Connections through(Peer proxy) {
    String url = "http://ann:p%40ss@127.0.0.1:" + proxy.socket.getLocalPort();
    var choice = OutgoingProxy.by(Map.of("http_proxy", url, "https_proxy", url));
    // Loopback would need no proxy.
    return new Connections(
        loops,
        new Timeouts(PATIENT, PATIENT, PATIENT),
        to -> choice.to(URI.create(to.toString().replace("127.0.0.1", "old.test"))));
  }

  private void relay(Socket client) throws IOException {
    try (Socket far = new Socket("127.0.0.1", server.getAddress().getPort())) {
      Thread.startVirtualThread(
          new FutureTask<>(() -> far.getInputStream().transferTo(client.getOutputStream())));
      client.getInputStream().transferTo(far.getOutputStream());
    }
  }

  @Test
  void tlsGoesThroughATunnel() throws Exception {
    try (Peer proxy = new Peer("HTTP/1.1 200 OK\r\n\r\n", this::relay);
        Connections connections = through(proxy)) {
      assertThat(source(connections, "127.0.0.1", true).buckets("")).hasSize(1);
      assertThat(proxy.head.get()).startsWith("CONNECT 127.0.0.1:").contains("Basic YW5uOnBAc3M=");
    }
  }

  @Test
  void aProxyThatRefusesIsNamed() throws Exception {
    try (Peer proxy = new Peer("HTTP/1.1 407 Who\r\n\r\n", client -> {});
        Connections connections = through(proxy)) {
      URI url = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
      Transport transport = connections.transport(RemoteAccess.s3(url.toString(), "k", "s"));
      assertThatThrownBy(() -> transport.send(url, Request.withoutBody("GET", "/", new Headers())))
          .hasMessageContainingAll("the proxy 127.0.0.1", "407 Who");
      assertThat(clients).isEmpty();
    }
  }

  @Test
  void aPlainRequestNamesItsServerToTheProxyAlsoWithAnUnderscore() throws Exception {
    try (Peer proxy = new Peer("HTTP/1.0 200 OK\r\n\r\n" + ScriptedStore.BUCKETS, client -> {});
        Connections connections = through(proxy)) {
      connections
          .connector(InstantSource.system())
          .discover(RemoteAccess.s3("http://old_store.test:9000", "key", "secret"));
      assertThat(proxy.head.get())
          .startsWith("GET http://old_store.test:9000/?")
          .contains("Host: old_store.test:9000", "Proxy-Authorization: Basic");
    }
  }

  @Test
  void aLongBodyGoesToAServerThatNeverConsents() throws Exception {
    byte[] body = new byte[2 << 20];
    Peer.Then taking =
        client -> {
          client.getInputStream().skipNBytes(body.length);
          client.getOutputStream().write("HTTP/1.1 204 Done\r\n\r\n".getBytes(UTF_8));
        };
    try (Peer silent = new Peer("", taking);
        Connections connections =
            new Connections(
                loops, new Timeouts(PATIENT, PATIENT, PATIENT), OutgoingProxy.Choice.NONE)) {
      URI url = URI.create("http://127.0.0.1:" + silent.socket.getLocalPort());
      Transport transport = connections.transport(RemoteAccess.s3(url.toString(), "k", "s"));
      assertThat(
              transport
                  .send(url, new Request("PUT", "/b/o", new Headers(), Body.of(body)))
                  .status())
          .isEqualTo(204);
      assertThat(silent.head.get()).contains("100-continue");
    }
  }

  @Test
  void aBodyThatStallsFails() throws Exception {
    try (Connections connections =
        new Connections(
            loops,
            new Timeouts(PATIENT, PATIENT, Duration.ofMillis(500)),
            OutgoingProxy.Choice.NONE)) {
      Download download =
          source(connections, "127.0.0.1", true)
              .open(ObjectRef.current("b", "o"), Optional.empty());
      assertThatThrownBy(() -> new BlockingBody(download.body()).readAll(999))
          .isInstanceOfSatisfying(
              HttpFault.class, fault -> assertThat(fault.kind()).isEqualTo(HttpFault.Kind.TIMEOUT));
    }
  }
}
