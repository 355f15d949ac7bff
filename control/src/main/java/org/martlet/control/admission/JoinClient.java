package org.martlet.control.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.control.audit.OperatorName;
import org.martlet.control.operator.Sheet;

/// Asks a machine of a cluster to admit this one. The first request carries nothing, and fetches
/// the authority from whoever answers. The second carries the credential, and is sent only if that
/// authority is the right one, and has signed the server's certificate.
///
/// - Threads: one; blocks.
public final class JoinClient {
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration READ = Duration.ofSeconds(30);
  private static final int MAX_AUTHORITY_BYTES = 16 << 10;
  private static final int MAX_REFUSAL_BYTES = 300;

  private final Endpoint member;

  /// @param member a storage port of it
  public JoinClient(Endpoint member) {
    this.member = member;
  }

  /// The end of an attempt.
  public sealed interface Outcome {}

  /// This machine has the cluster's secrets now.
  public record Admitted(JoinResponse response) implements Outcome {}

  /// No machine of a cluster answers there; one may do so later.
  public record Absent(String why) implements Outcome {}

  /// A machine of a cluster answers, and one side does not accept the other.
  public record Denied(String why) implements Outcome {}

  public Outcome ask(Credential credential) {
    return ask(credential, "POST");
  }

  /// Makes a token useless.
  ///
  /// @return why it may still work; empty if it does not
  public static Optional<String> withdraw(JoinToken token) {
    return new JoinClient(token.issuer()).ask(token, "DELETE") instanceof Absent absent
        ? Optional.of(token.issuer() + ": " + absent.why())
        : Optional.empty();
  }

  private Outcome ask(Credential credential, String method) {
    try {
      Reply shown = send(PinnedTrust.anybody(), "GET", "", MAX_AUTHORITY_BYTES);
      if (shown.status() != 200) {
        return new Absent(
            "it admits no machines there: name a machine of the cluster without a port, or with"
                + " its --storage-port");
      }
      X509Certificate authority = certificate(shown.body());
      if (!credential.recognises(authority, shown.voucher())) {
        return new Denied(credential.stranger());
      }
      Optional<String> mismatch = ProtocolGeneration.mismatch(shown.generation());
      if (mismatch.isPresent() && method.equals("POST")) {
        return new Denied(mismatch.get() + ": install the cluster's release here");
      }
      Reply reply =
          send(
              PinnedTrust.signedBy(authority),
              method,
              credential.authorization(authority),
              JoinResponse.MAX_BYTES);
      if (reply.status() == 410
          && credential instanceof JoinToken token
          && !token.issuer().equals(member)) {
        Outcome there = new JoinClient(token.issuer()).ask(token);
        return there instanceof Absent absent
            ? new Absent("the token is from %s: %s".formatted(token.issuer(), absent.why()))
            : there;
      }
      return outcome(reply);
    } catch (CertificateException e) {
      return new Absent("it is not a machine of a Martlet cluster");
    } catch (IOException e) {
      return failure(e);
    }
  }

  private static Outcome outcome(Reply reply) {
    if (reply.status() != 200) {
      String text = Sheet.shown(new String(reply.body(), UTF_8).strip());
      // After 204, the token has just been withdrawn.
      return Set.of(204, 403, 410).contains(reply.status()) ? new Denied(text) : new Absent(text);
    }
    try {
      return new Admitted(JoinResponse.parse(reply.body()));
    } catch (IllegalArgumentException e) {
      return new Denied(String.valueOf(e.getMessage()));
    }
  }

  private static Outcome failure(IOException e) {
    if (e.getCause() instanceof CertificateException refused) {
      return new Denied(refused.getMessage() + "; nothing was sent to it");
    }
    return new Absent(
        switch (e) {
          case UnknownHostException unknown -> "there is no address for this name";
          case ConnectException refused ->
              "nothing listens there: is the address right, and does its server run?";
          case SocketTimeoutException late -> "no answer in time: is a firewall in between?";
          case SSLException plain ->
              "it does not speak TLS at this port: has martlet cluster init run there?";
          default -> "no answer: " + e.getMessage();
        });
  }

  private static X509Certificate certificate(byte[] pem) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
  }

  @SuppressWarnings("ArrayRecordComponent") // read once, and never compared
  private record Reply(int status, String voucher, @Nullable String generation, byte[] body) {}

  /// @param most bytes of the body; the rest is not read
  private Reply send(SSLContext trust, String method, String authorization, int most)
      throws IOException {
    HttpsURLConnection connection =
        (HttpsURLConnection)
            URI.create("https://" + member + JoinPage.PATH).toURL().openConnection(Proxy.NO_PROXY);
    try {
      connection.setSSLSocketFactory(trust.getSocketFactory());
      // Every machine of the cluster will do, under whichever name it was reached.
      connection.setHostnameVerifier((host, session) -> true);
      connection.setInstanceFollowRedirects(false);
      connection.setConnectTimeout((int) CONNECT.toMillis());
      connection.setReadTimeout((int) READ.toMillis());
      connection.setRequestMethod(method);
      if (!authorization.isEmpty()) {
        connection.setRequestProperty("Authorization", authorization);
        connection.setRequestProperty(OperatorName.HEADER, OperatorName.own());
        connection.setRequestProperty(ProtocolGeneration.HEADER, ProtocolGeneration.OWN);
      }
      int status = connection.getResponseCode();
      String voucher = Objects.toString(connection.getHeaderField(JoinPage.VOUCHER), "");
      try (InputStream body =
          status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
        int wanted = status == 200 ? most : MAX_REFUSAL_BYTES;
        return new Reply(
            status,
            voucher,
            connection.getHeaderField(ProtocolGeneration.HEADER),
            body == null ? new byte[0] : body.readNBytes(wanted));
      }
    } finally {
      connection.disconnect();
    }
  }
}
