package org.martlet.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.remote.ScriptedStore.assertFails;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.tls.NewCertificate;
import org.martlet.remote.SourceFault.Kind;
import org.martlet.remote.connect.Connections;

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
                    Optional.of(certificate.certificatePem()).filter(pem -> withCa))));
  }

  @Test
  void keepsAConnectionOnlyForTheRemotesThatTrustIt() throws Exception {
    try (Connections connections =
        new Connections(loops, new Timeouts(PATIENT, PATIENT, PATIENT))) {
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

  @Test
  void aBodyThatStallsFails() throws Exception {
    try (Connections connections =
        new Connections(loops, new Timeouts(PATIENT, PATIENT, Duration.ofMillis(500)))) {
      Download download =
          source(connections, "127.0.0.1", true)
              .open(ObjectRef.current("b", "o"), Optional.empty());
      assertThatThrownBy(() -> new BlockingBody(download.body()).readAll(999))
          .isInstanceOfSatisfying(
              HttpFault.class, fault -> assertThat(fault.kind()).isEqualTo(HttpFault.Kind.TIMEOUT));
    }
  }
}
