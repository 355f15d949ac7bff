package org.martlet.common.event;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.Secret;
import org.martlet.common.http.client.ForeignClient;
import org.martlet.common.model.Macs;

/// Sends messages as POST requests to the URL of a receiver. Does not follow redirects: only the
/// operator decides which addresses are called.
public final class HttpWebhook implements Webhook {
  /// The receiver refuses only this message.
  private static final Set<Integer> OF_MESSAGE = Set.of(400, 413, 422);

  /// Where and how to send.
  ///
  /// @param secret signs each message
  /// @param authorization the value of that header field
  public record Receiver(
      URI url,
      String contentType,
      Optional<Secret> secret,
      Optional<Secret> authorization,
      Duration connectTimeout,
      Duration responseTimeout) {}

  private final Receiver receiver;
  private final ForeignClient client;
  private final Duration patience;

  /// @param tls the trusted authorities; by default those of Java
  public HttpWebhook(EventReceiver receiver, Optional<SSLContext> tls) {
    this(
        new Receiver(
            receiver.url(),
            "application/json",
            receiver.secret(),
            receiver.authorization(),
            receiver.connectTimeout(),
            receiver.responseTimeout()),
        tls);
  }

  public HttpWebhook(Receiver receiver, Optional<SSLContext> tls) {
    this.receiver = receiver;
    this.patience = receiver.connectTimeout().plus(receiver.responseTimeout());
    this.client = new ForeignClient(tls, receiver.connectTimeout());
  }

  /// Whether messages can be sent to a URL.
  public static boolean accepts(URI url) {
    return String.valueOf(url.getScheme()).matches("https?")
        && url.getHost() != null
        && url.getPort() <= 65_535
        && url.getRawUserInfo() == null;
  }

  /// Whether a text can be sent as `Authorization`. The client's exception would quote any other.
  public static boolean isAuthorization(String value) {
    return value.matches("[ -~]+");
  }

  /// Reads the key `authorization` of a receiver.
  public static Optional<Secret> authorizationIn(ConfigTable table) {
    Optional<Secret> given = table.optionalSecret("authorization");
    if (given.filter(value -> !isAuthorization(value.reveal())).isPresent()) {
      table.problem("authorization", "must be one line of ASCII, such as \"Bearer TOKEN\"");
    }
    return given;
  }

  @Override
  public void send(byte[] message) throws Refusal {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(receiver.url())
            .header("Content-Type", receiver.contentType())
            .header("User-Agent", "Martlet")
            .POST(HttpRequest.BodyPublishers.ofByteArray(message));
    receiver
        .secret()
        .ifPresent(
            secret -> request.header("X-Hub-Signature-256", "sha256=" + sign(secret, message)));
    receiver.authorization().ifPresent(value -> request.header("Authorization", value.reveal()));
    int status = status(request.build());
    if (status / 100 != 2) {
      throw new Refusal(OF_MESSAGE.contains(status), "it answers " + status);
    }
  }

  /// Waits for the whole answer, whose content does not matter, but not for ever.
  private int status(HttpRequest request) throws Refusal {
    try {
      return client
          .start(request, HttpResponse.BodyHandlers.discarding(), Long.MAX_VALUE)
          .await(patience)
          .statusCode();
    } catch (ForeignClient.Late e) {
      throw new Refusal(false, "it does not answer within " + patience.toMillis() + " ms");
    } catch (IOException e) {
      throw new Refusal(false, e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Refusal(false, "the server is stopping");
    }
  }

  private static String sign(Secret secret, byte[] message) {
    byte[] key = secret.reveal().getBytes(StandardCharsets.UTF_8);
    return HexFormat.of().formatHex(Macs.sha256(key, message));
  }
}
