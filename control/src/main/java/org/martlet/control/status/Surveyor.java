package org.martlet.control.status;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.HttpClient;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;

/// The process that surveys a large cluster for all consoles: the first proxy with a console that
/// answers. It may be this one. A console stays with it until it fails, so nothing is elected, and
/// two at once only cost two surveys.
///
/// - Threads: any; one at a time, which blocks.
final class Surveyor implements AutoCloseable {

  /// Up to so many proxies, each console surveys for itself.
  static final int FEW = 5;

  /// More than a rack has, which can fail as a whole.
  private static final int CANDIDATES = 32;

  private static final Duration PRESENCE = Duration.ofSeconds(5);

  /// A survey waits several times for servers that hang.
  private static final Duration SURVEY = Duration.ofSeconds(60);

  private static final int MAX_BYTES = 64 << 20;

  private final Cluster cluster;
  private final Function<Duration, NodeClient> clients;
  private volatile @Nullable NodeClient client;
  private Optional<Endpoint> chosen = Optional.empty();

  Surveyor(Cluster cluster, Function<Duration, NodeClient> clients) {
    this.cluster = cluster;
    this.clients = clients;
  }

  boolean isNeeded() {
    return cluster.signs() && cluster.proxies().size() > FEW;
  }

  /// Its answer; empty if the caller must survey for itself.
  synchronized Optional<byte[]> ask(SurveyPage.Part part) {
    if (!isNeeded()) {
      return Optional.empty();
    }
    Optional<Endpoint> before = chosen;
    Optional<byte[]> answer = askChosen(part);
    if (answer.isEmpty()) {
      chosen = firstPresent(before);
      answer = askChosen(part);
    }
    return answer;
  }

  private Optional<byte[]> askChosen(SurveyPage.Part part) {
    return chosen.flatMap(proxy -> body(send(proxy, part), System.nanoTime() + SURVEY.toNanos()));
  }

  private Optional<Endpoint> firstPresent(Optional<Endpoint> failed) {
    Map<Endpoint, HttpClient.Call> calls = new LinkedHashMap<>();
    cluster.proxies().stream()
        .filter(proxy -> !failed.equals(Optional.of(proxy)))
        .limit(CANDIDATES)
        .forEach(proxy -> calls.put(proxy, send(proxy, SurveyPage.Part.PRESENCE)));
    long deadline = System.nanoTime() + PRESENCE.toNanos();
    // Every answer is read, so that its connection is free again.
    calls.values().removeIf(call -> body(call, deadline).isEmpty());
    return calls.keySet().stream().findFirst();
  }

  private HttpClient.Call send(Endpoint proxy, SurveyPage.Part part) {
    NodeClient known = client;
    NodeClient used = known == null ? clients.apply(SURVEY) : known;
    client = used;
    return used.send(proxy, "GET", part.path());
  }

  private Optional<byte[]> body(HttpClient.Call call, long deadline) {
    NodeClient.Reply reply = NodeClient.reply(call, deadline, MAX_BYTES);
    return reply.fault() == null ? Optional.of(reply.body()) : Optional.empty();
  }

  @Override
  public void close() {
    Optional.ofNullable(client).ifPresent(NodeClient::close);
  }
}
