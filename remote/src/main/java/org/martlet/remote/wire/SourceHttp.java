package org.martlet.remote.wire;

import com.google.common.base.Throwables;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.ByteRange;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpDate;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.Sleeper;
import org.martlet.remote.SourceFault;

/// Sends requests that only read, and repeats them while the source throttles or fails.
///
/// - Bounds: four attempts, with pauses of up to ten seconds. A timeout is not repeated.
/// - Threads: any; blocks.
public final class SourceHttp {
  private static final int ATTEMPTS = 4;
  private static final int MAX_ERROR = 64 << 10;
  private static final int DOCUMENT_SECONDS = 120;
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(10), 3);

  private final Transport transport;
  private final Sleeper sleeper;

  public SourceHttp(Transport transport, Sleeper sleeper) {
    this.transport = transport;
    this.sleeper = sleeper;
  }

  /// @param target the encoded path and query
  /// @return the last response, whatever its status
  public Reply send(Read read, URI server, String target, Headers headers) throws SourceFault {
    return repeat(read, server, () -> Request.withoutBody(read.method(), target, headers.copy()));
  }

  /// Asks Keystone for a token, which is the only POST.
  ///
  /// @param keystone ends with `/v3`
  public Reply logIn(URI keystone, byte[] json) throws SourceFault {
    return repeat(
        Read.DOCUMENT,
        keystone,
        () ->
            new Request(
                "POST",
                keystone.getRawPath() + "/auth/tokens",
                Headers.of("Content-Type", "application/json"),
                Body.of(json)));
  }

  /// Headers that ask for a range, if there is one.
  public static Headers asking(Optional<ByteRange> range) {
    return range
        .map(part -> Headers.of("Range", "bytes=" + part.start() + "-" + (part.end() - 1)))
        .orElseGet(Headers::new);
  }

  static boolean isPassing(int status) {
    return asksForPatience(status) || Response.isServerError(status);
  }

  /// Swift's rate limit has the status 498.
  static boolean asksForPatience(int status) {
    return status == 408 || status == 429 || status == 498;
  }

  private Reply repeat(Read read, URI server, Supplier<Request> requests) throws SourceFault {
    for (int attempt = 1; ; attempt++) {
      Request request = requests.get();
      String about = prepare(server, request);
      long millis = BACKOFF.pause(attempt - 1).toMillis();
      try {
        Reply reply = receive(read, about, transport.send(server, request));
        if (!isPassing(reply.status())) {
          return reply;
        }
        millis = Math.max(millis, 1000 * retryAfter(reply));
        if (attempt == ATTEMPTS || millis > BACKOFF.longest().toMillis()) {
          return reply;
        }
      } catch (HttpFault e) {

        boolean passes =
            tlsProblem(e).isEmpty()
                && (e.kind() == HttpFault.Kind.CONNECT || e.kind() == HttpFault.Kind.CLOSED);
        if (attempt == ATTEMPTS || !passes) {
          throw failed(about, e);
        }
      }
      pause(millis + ThreadLocalRandom.current().nextLong(millis / 4));
    }
  }

  /// Adds the usual headers, and describes the request for messages.
  static String prepare(URI server, Request request) {
    request.headers().set("User-Agent", "martlet").setIfAbsent("Accept-Encoding", "identity");
    return request.method()
        + " "
        + server.getScheme()
        + "://"
        + server.getRawAuthority()
        // A long name must leave room for the reason.
        + request.target().replaceFirst("^([^?]{120})[^?]+", "$1...");
  }

  static SourceFault failed(String about, HttpFault fault) {
    return new SourceFault(
        fault.kind() == HttpFault.Kind.PROTOCOL || fault.kind() == HttpFault.Kind.TOO_LARGE
            ? SourceFault.Kind.NOT_UNDERSTOOD
            : SourceFault.Kind.UNAVAILABLE,
        about + " failed: " + tlsProblem(fault).orElse(fault.getMessage()),
        fault);
  }

  private static Optional<String> tlsProblem(HttpFault fault) {
    List<Throwable> causes = Throwables.getCausalChain(fault);
    if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
      return Optional.of(
          "its certificate is not trusted ("
              + causes.getLast().getMessage()
              + "). Use a name that the certificate has, and give its authority with --remote-ca");
    }
    return fault.kind() == HttpFault.Kind.CONNECT
            && causes.stream().anyMatch(SSLException.class::isInstance)
        ? Optional.of("the TLS handshake failed. If the store has no TLS, use http://")
        : Optional.empty();
  }

  /// In seconds. A date counts from the source's own clock.
  private static long retryAfter(Reply reply) {
    String value = reply.header("Retry-After").orElse("0");
    if (value.matches("\\d{1,9}")) {
      return Long.parseLong(value);
    }
    long until = HttpDate.parse(value).orElse(0);
    return until - HttpDate.parse(reply.header("Date").orElse("")).orElse(until);
  }

  static Reply receive(Read read, String about, Response response) throws HttpFault {
    if (read == Read.STREAM && response.isSuccess()) {
      return new Reply(about, response.status(), response.headers(), new byte[0], response.body());
    }
    try (Body body = response.body()) {
      byte[] content =
          BlockingHandlers.await(
              Bodies.readAll(body, response.isSuccess() ? read.maxBytes : MAX_ERROR)
                  .orTimeout(DOCUMENT_SECONDS, TimeUnit.SECONDS));
      return new Reply(about, response.status(), response.headers(), content, Body.empty());
    }
  }

  private void pause(long millis) throws SourceFault {
    try {
      sleeper.sleep(Duration.ofMillis(millis));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "the request was interrupted", e);
    }
  }
}
