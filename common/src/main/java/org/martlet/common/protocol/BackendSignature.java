package org.martlet.common.protocol;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.model.ClusterSecret;

/// Signs requests between servers with the cluster's secret, and checks such signatures.
///
/// - Shape: `HMAC-SHA256(key, version \n method \n target \n date \n length)` in hexadecimal;
///   target is path and query as on the wire, length the decimal body length or `chunked`. The
///   version is the text of its header field: the [ProtocolGeneration], a blank, and what `Host`
///   must say. The key is derived from the secret for this generation, so that even a server that
///   does not compare generations refuses the request.
/// - Window: a date that differs from this server's clock by more than five minutes is refused.
///   Within this time, a signature can be replayed. This repeats a change, which is idempotent.
/// - Threads: any.
public final class BackendSignature implements PeerKey {
  /// How far apart the clocks of two servers may be.
  public static final Duration WINDOW = Duration.ofMinutes(5);

  /// The shortest secret that is accepted, in bytes.
  public static final int MIN_SECRET_BYTES = 16;

  private static final String HOST = "Host";

  /// The purpose of the key for proofs, so that none can pass as a signature.
  private static final String LINK = "link";

  /// The purpose of the key for signatures.
  private static final String REQUEST = "request of generation " + ProtocolGeneration.OWN;

  private final @Nullable ClusterSecret secret;
  private final InstantSource clock;

  private BackendSignature(@Nullable ClusterSecret secret, InstantSource clock) {
    this.secret = secret;
    this.clock = clock;
  }

  /// @throws IllegalArgumentException if the secret is shorter than [#MIN_SECRET_BYTES]
  public static BackendSignature with(byte[] secret, InstantSource clock) {
    if (secret.length < MIN_SECRET_BYTES) {
      throw new IllegalArgumentException(
          "the cluster secret has fewer than " + MIN_SECRET_BYTES + " bytes");
    }
    return with(new ClusterSecret(secret), clock);
  }

  /// @param secret may change
  public static BackendSignature with(ClusterSecret secret, InstantSource clock) {
    return new BackendSignature(secret, clock);
  }

  /// Signs nothing and demands no signature: for experiments on a trusted network.
  public static BackendSignature none(InstantSource clock) {
    return new BackendSignature(null, clock);
  }

  /// Adds the receiving server, the version, the date and the signature to a request's headers.
  ///
  /// @param to as the ring writes it
  /// @param length the body's length, -1 if chunked
  public void sign(Endpoint to, String method, String target, long length, Headers headers) {
    headers.set(HOST, to.toString());
    sign(ProtocolGeneration.OWN + " " + to, method, target, length, headers);
  }

  @Override
  public void sign(Endpoint to, Request request) {
    sign(to, request.method(), request.target(), request.body().length(), request.headers());
  }

  @Override
  public void date(Headers headers) {
    if (secret != null) {
      headers.set(BackendHeaders.DATE, Long.toString(clock.instant().getEpochSecond()));
    }
  }

  @Override
  public boolean isTimely(Headers headers) {
    String date = headers.get(BackendHeaders.DATE);
    return secret == null || (date != null && timely(date));
  }

  @Override
  public byte[] prove(String host, String challenge) {
    return secret == null ? new byte[0] : secret.sign(LINK, linkMessage(host, challenge));
  }

  @Override
  public boolean accepts(String host, String challenge, byte[] proof) {
    return secret == null || secret.signed(LINK, linkMessage(host, challenge), proof);
  }

  private static byte[] linkMessage(String host, String challenge) {
    return (host + "\n" + challenge).getBytes(StandardCharsets.UTF_8);
  }

  /// Signs a request for any server.
  ///
  /// @param length the body's length, -1 if chunked
  public void sign(String method, String target, long length, Headers headers) {
    sign(ProtocolGeneration.OWN, method, target, length, headers);
  }

  private void sign(String version, String method, String target, long length, Headers headers) {
    headers.set(BackendHeaders.VERSION, version);
    if (secret == null) {
      return;
    }
    String date = Long.toString(clock.instant().getEpochSecond());
    headers.set(BackendHeaders.DATE, date);
    headers.set(
        BackendHeaders.SIGNATURE,
        HexFormat.of()
            .formatHex(secret.sign(REQUEST, message(version, method, target, date, length))));
  }

  /// Whether a request has a valid signature of its own.
  public boolean isOn(ServerRequest server) {
    Request sent = server.request();
    return refusal(sent.method(), sent.target(), server.declaredLength(), sent.headers()) == null;
  }

  /// Ends the handling of a request of another generation, or without a valid signature.
  ///
  /// @throws Refused with status 401 and the reason
  public void check(ServerRequest server) {
    if (server.isAdmitted()) {
      return;
    }
    Request request = server.request();
    String refusal =
        refusal(request.method(), request.target(), server.declaredLength(), request.headers());
    if (refusal != null) {
      throw ProtocolGeneration.unauthorized(refusal);
    }
  }

  /// Null if the signature is valid; otherwise the reason for the refusal, as a text for the
  /// answer's body.
  public @Nullable String refusal(String method, String target, long length, Headers headers) {
    String otherGeneration = ProtocolGeneration.refusal(headers);
    if (otherGeneration != null || secret == null) {
      return otherGeneration;
    }
    String version = headers.get(BackendHeaders.VERSION);
    String date = headers.get(BackendHeaders.DATE);
    String signature = headers.get(BackendHeaders.SIGNATURE);
    if (version == null || date == null || signature == null) {
      return "the request is not signed; is backend_auth the same on all servers?";
    }
    if (!genuine(secret, version, method, target, date, length, signature)) {
      return "the signature is wrong; do all servers have the same cluster secret?";
    }
    int blank = version.indexOf(' ');
    if (blank >= 0 && !version.substring(blank + 1).equals(headers.get(HOST))) {
      return "the request was signed for another server than it names";
    }
    return timely(date) ? null : "the date is more than 5 minutes away from this server's clock";
  }

  private static boolean genuine(
      ClusterSecret secret,
      String version,
      String method,
      String target,
      String date,
      long length,
      String signature) {
    try {
      byte[] given = HexFormat.of().parseHex(signature);
      return secret.signed(REQUEST, message(version, method, target, date, length), given);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private boolean timely(String date) {
    long then;
    try {
      then = Long.parseLong(date);
    } catch (NumberFormatException e) {
      return false;
    }
    long apart = clock.instant().getEpochSecond() - then;
    return apart <= WINDOW.toSeconds() && apart >= -WINDOW.toSeconds();
  }

  private static byte[] message(
      String version, String method, String target, String date, long length) {
    String size = length < 0 ? "chunked" : Long.toString(length);
    return (version + "\n" + method + "\n" + target + "\n" + date + "\n" + size)
        .getBytes(StandardCharsets.UTF_8);
  }
}
