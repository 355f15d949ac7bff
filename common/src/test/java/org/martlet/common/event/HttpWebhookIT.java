package org.martlet.common.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.config.Secret;

class HttpWebhookIT {
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private volatile int status = 200;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          seen.add(
              exchange.getRequestURI()
                  + " "
                  + body
                  + " "
                  + exchange.getRequestHeaders().getFirst("X-Hub-Signature-256"));
          exchange.getResponseHeaders().set("Location", "/elsewhere");
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private HttpWebhook webhook() {
    return webhook(server.getAddress().getPort());
  }

  private static HttpWebhook webhook(int port) {
    return new HttpWebhook(
        new EventReceiver(
            "audit",
            URI.create("http://127.0.0.1:" + port + "/events"),
            Optional.of(new Secret("key")),
            Optional.empty(),
            EventReceiver.Format.AMAZON,
            Duration.ofSeconds(30),
            Duration.ofSeconds(30),
            1,
            1,
            Duration.ofDays(1)),
        Optional.empty());
  }

  @Test
  void theReceiverCanCheckWhoSentIt() throws Exception {
    String message = "The quick brown fox jumps over the lazy dog";
    webhook().send(message.getBytes(StandardCharsets.UTF_8));
    // The usual example of HMAC-SHA256.
    assertThat(seen)
        .containsExactly(
            "/events "
                + message
                + " sha256=f7bc83f430538424b13298e6aa6fb143ef4d59a14946175997479dbc2d1a3cd8");
  }

  @Test
  void noAnswerSendsItElsewhere() {
    status = 307;
    assertThatThrownBy(() -> webhook().send(new byte[0]))
        .isInstanceOfSatisfying(
            Webhook.Refusal.class, refusal -> assertThat(refusal.isOfMessage()).isFalse());
    assertThat(seen).hasSize(1);
  }

  @Test
  void itTellsWhatIsWrongWithOneMessage() {
    status = 422;
    assertThatThrownBy(() -> webhook().send(new byte[0]))
        .isInstanceOfSatisfying(
            Webhook.Refusal.class, refusal -> assertThat(refusal.isOfMessage()).isTrue());
  }

  @Test
  void aReceiverThatIsNotThereIsNotTheMessagesFault() throws IOException {
    // Nobody listens there, and nobody else can.
    try (Socket taken = new Socket()) {
      taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      assertThatThrownBy(() -> webhook(taken.getLocalPort()).send(new byte[0]))
          .isInstanceOfSatisfying(
              Webhook.Refusal.class, refusal -> assertThat(refusal.isOfMessage()).isFalse());
    }
  }
}
