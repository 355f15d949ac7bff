package org.martlet.control.cluster;

import com.google.common.collect.Comparators;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.common.http.BlockingBody;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.ProtocolGeneration;
import org.martlet.control.audit.OperatorName;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;

/// Sends signed requests of a command to a cluster's servers, possibly many at once.
///
/// - Bound: 64 MiB per answer.
/// - Threads: one.
public final class NodeClient implements AutoCloseable {
  private static final int MAX_ANSWER = 64 << 20;

  /// A resolver repeats a lost question after 5 s, and a new JVM on a busy machine takes seconds
  /// for its first connection. Unlike a proxy, a command has no other server to ask.
  private static final Duration CONNECT = Duration.ofSeconds(8);

  private static final Duration IDLE = Duration.ofSeconds(10);

  private final BackendSignature signature;
  private final Timeouts timeouts;
  private final HttpClient client;
  private final Runnable closing;

  /// How many characters of a server's answer to show.
  private static final int MAX_TOLD = 300;

  /// @param answer how long a server may take to begin its answer
  public NodeClient(Cluster cluster, Duration answer) {
    this(cluster, answer, EventLoops.start(), true);
  }

  /// One with connections of its own, on the event loops of a server.
  public NodeClient(Cluster cluster, Duration answer, EventLoops borrowed) {
    this(cluster, answer, borrowed, false);
  }

  private NodeClient(Cluster cluster, Duration answer, EventLoops loops, boolean ownsLoops) {
    this.timeouts = timeouts(answer);
    this.signature = cluster.signature(cluster.timing());
    this.client = cluster.client(loops, new SimpleMeterRegistry());
    this.closing =
        () -> {
          client.close();
          if (ownsLoops) {
            loops.close();
          }
        };
  }

  private NodeClient(HttpClient borrowed, Cluster cluster, Duration answer) {
    this.timeouts = timeouts(answer);
    this.signature = cluster.signature(cluster.timing());
    this.client = borrowed;
    this.closing = () -> {};
  }

  private static Timeouts timeouts(Duration answer) {
    return new Timeouts(Comparators.min(CONNECT, answer), answer, IDLE);
  }

  /// One that uses the connections of a server, and need not be closed.
  public static NodeClient over(HttpClient borrowed, Cluster cluster, Duration answer) {
    return new NodeClient(borrowed, cluster, answer);
  }

  /// Parses an address from the command line. One that begins with `http://` uses plain HTTP,
  /// whatever the cluster's servers use.
  ///
  /// @throws UserMistake if it is invalid
  public static Endpoint endpoint(String text) {
    try {
      return Endpoint.parse(text);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  /// A server's answer as text.
  ///
  /// @param status 0 if there is no answer
  /// @param body of an answer with status 2xx, as UTF-8; empty for others
  /// @param fault why there is no answer, or an unsuccessful one; null for a successful one
  public record Answer(int status, String body, @Nullable String fault) {}

  /// Sends a request; [#await] returns its answer.
  public HttpClient.Call send(
      Endpoint server, String method, String target, Headers more, byte[] body) {
    Headers headers = more.copy().set(OperatorName.HEADER, OperatorName.own());
    signature.sign(server, method, target, body.length, headers);
    Body sent = body.length == 0 ? Body.empty() : Bodies.sliced(body, () -> {});
    return client.send(server, new Request(method, target, headers, sent), timeouts);
  }

  /// Makes a client that reads by majorities, over the connections of this one.
  public StorageCluster storage(Cluster cluster) {
    BackendConfig config = BackendConfig.defaults().with(timeouts);
    InstantSource clock = cluster.timing();
    ErrorLimiter limiter = new ErrorLimiter(config.errorLimit(), config.errorInterval(), clock);
    return cluster
        .view(clock)
        .client(client, config, limiter, (witness, policy, hash) -> {}, clock);
  }

  /// Sends a request without a body.
  public HttpClient.Call send(Endpoint server, String method, String target) {
    return send(server, method, target, new Headers(), new byte[0]);
  }

  /// Waits for an answer, and reads all of it.
  public static Answer await(HttpClient.Call call) {
    Content content = content(call);
    return content.fault() == null
        ? new Answer(content.status(), new String(content.bytes(), StandardCharsets.UTF_8), null)
        : new Answer(content.status(), "", content.fault());
  }

  /// A server's answer as bytes.
  ///
  /// @param status 0 if there is no answer
  /// @param bytes of an answer with status 2xx; empty for others
  /// @param fault as in an [Answer]
  @SuppressWarnings("ArrayRecordComponent") // whose owner does not change it, nor compares it
  public record Content(int status, byte[] bytes, @Nullable String fault) {}

  /// Waits for an answer that is not text.
  public static Content content(HttpClient.Call call) {
    try {
      Response response = BlockingHandlers.await(call.response());
      try (BlockingBody body = new BlockingBody(response.body())) {
        byte[] answer = body.readAll(MAX_ANSWER);
        return response.isSuccess()
            ? new Content(response.status(), answer, null)
            : new Content(
                response.status(),
                new byte[0],
                refused(response, new String(answer, StandardCharsets.UTF_8)));
      }
    } catch (HttpFault e) {
      return new Content(0, new byte[0], "no answer: " + told(String.valueOf(e.getMessage())));
    }
  }

  /// A whole answer, with its headers.
  ///
  /// @param status 0 if there is no answer
  /// @param body also that of an unsuccessful answer
  /// @param fault as in an [Answer]
  @SuppressWarnings("ArrayRecordComponent") // whose owner does not change it, nor compares it
  public record Reply(int status, Headers headers, byte[] body, @Nullable String fault) {}

  /// Waits for the last byte of an answer, up to a moment of [System#nanoTime]. Then it gives up
  /// the request.
  ///
  /// @param most bytes that the answer may have
  public static Reply reply(HttpClient.Call call, long deadline, int most) {
    try {
      Response response =
          call.response().get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
      byte[] body =
          Bodies.readAll(response.body(), most)
              .get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
      @Nullable String fault =
          response.isSuccess() ? null : refused(response, new String(body, StandardCharsets.UTF_8));
      return new Reply(response.status(), response.headers(), body, fault);
    } catch (ExecutionException e) {
      call.abort();
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return new Reply(
          0, new Headers(), new byte[0], "no answer: " + told(String.valueOf(cause.getMessage())));
    } catch (TimeoutException e) {
      call.abort();
      return new Reply(0, new Headers(), new byte[0], "no complete answer in time");
    } catch (InterruptedException e) {
      call.abort();
      Thread.currentThread().interrupt();
      return new Reply(0, new Headers(), new byte[0], "the command was interrupted");
    }
  }

  /// The same for an answer as text.
  public static Answer await(HttpClient.Call call, long deadline, int most) {
    Reply reply = reply(call, deadline, most);
    String text = reply.fault() == null ? new String(reply.body(), StandardCharsets.UTF_8) : "";
    return new Answer(reply.status(), text, reply.fault());
  }

  /// The text of a server in a form for one line on a terminal.
  private static String told(String text) {
    String line = text.substring(0, Math.min(text.length(), MAX_TOLD)).replaceAll("\\s+", " ");
    return Sheet.shown(line.strip()) + (text.length() > MAX_TOLD ? "…" : "");
  }

  private static String refused(Response response, String answer) {
    int status = response.status();
    String text = told(answer);
    return switch (status) {
      case 401 ->
          ProtocolGeneration.mismatch(status, response.headers())
              .map(why -> why + ": " + ProtocolGeneration.REMEDY)
              .orElse("it refuses the request: " + text);
      case 404, 405 ->
          "it does not know the request; does it run another version? It says: " + text;
      default -> "it answers " + status + ": " + text;
    };
  }

  @Override
  public void close() {
    closing.run();
  }
}
