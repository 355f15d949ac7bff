package org.martlet.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.runtime.ManualClock;
import org.martlet.remote.connect.Connector;

/// A store without sockets, which sends the responses that a test has lined up.
public final class ScriptedStore {
  public static final String BUCKETS =
      "<ListAllMyBucketsResult><Buckets><Bucket><Name>b</Name></Bucket></Buckets></ListAllMyBucketsResult>";

  public final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
  public final List<Request> requests = new ArrayList<>();
  final List<String> hosts = new ArrayList<>();
  final List<Duration> pauses = new ArrayList<>();
  private final Queue<Response> responses = new ArrayDeque<>();
  public final Connector connector = new Connector(access -> this::send, clock, pauses::add);

  public ScriptedStore then(int status, String body, String... headers) {
    responses.add(new Response(status, Headers.of(headers), Body.of(body.getBytes(UTF_8))));
    return this;
  }

  ScriptedStore error(int status, String code, String... headers) {
    return then(status, "<Error><Code>" + code + "</Code></Error>", headers);
  }

  private Response send(URI server, Request request) throws HttpFault {
    requests.add(request);
    hosts.add(server.getHost());
    if (responses.isEmpty()) {
      throw new HttpFault(HttpFault.Kind.CONNECT, "the script has ended");
    }
    return responses.remove();
  }

  Source s3(String url) {
    return connector.open(
        new Remote(RemoteKind.S3, url, "us-east-1", RemoteAccess.s3(url, "key", "secret")));
  }

  static RemoteAccess s3(String url, String token, List<String> buckets, boolean virtualHosts) {
    Optional<String> none = Optional.empty();
    return new RemoteAccess(
        url,
        Optional.of("key"),
        none,
        Optional.empty(),
        none,
        "secret",
        none,
        none,
        none,
        Optional.of(token).filter(given -> !given.isEmpty()),
        buckets,
        virtualHosts);
  }

  /// Lines up the first log-in, too.
  Source swift() {
    then(200, "", "X-Auth-Token", "first", "X-Auth-Token-Expires", "600");
    return connector.open(
        new Remote(
            RemoteKind.SWIFT,
            "https://old.test/v1/AUTH_a",
            "",
            RemoteAccess.tempAuth("https://old.test", "a:b", "secret")));
  }

  public static void assertFails(SourceFault.Kind kind, String words, ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            SourceFault.class,
            fault -> assertThat(fault.kind()).as(fault.getMessage()).isEqualTo(kind));
  }
}
