package org.martlet.control.status;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.control.recon.ClientFigures;
import org.martlet.control.recon.ProxyPage;

/// What a proxy reports about itself.
///
/// @param survey has its answers
record ProxyReading(Endpoint proxy, Survey survey) {
  private static final int REFUSED = 401;
  private static final int MAX_LIMITS = 100;

  static Stream<StorageNodes.Question> questions(Endpoint proxy) {
    return Stream.of(ProxyPage.PATH, Survey.RINGS, Survey.READY)
        .map(target -> new StorageNodes.Question(proxy, target));
  }

  ClusterStatus.Proxy status() {
    StorageNodes.Reply reply = survey.answer(proxy, ProxyPage.PATH);
    Facts facts = Facts.of(reply);
    boolean answers = answers(reply);
    List<String> services = List.of("proxy " + proxy.port());
    ClusterStatus.Node node =
        facts.isThere()
            ? survey.node(proxy, services, facts)
            : new ClusterStatus.Node(
                proxy.toString(),
                services,
                answers,
                answers ? null : reply.fault(),
                null,
                null,
                survey.ready(proxy),
                null);
    return new ClusterStatus.Proxy(node, facts.text("instance"), clients(facts.at("clients")));
  }

  /// One of an older release answers that it does not know the request.
  private static boolean answers(StorageNodes.Reply reply) {
    return reply.json() != null || (reply.status() != 0 && reply.status() != REFUSED);
  }

  /// Whether it runs a release that reads from one replica. A proxy of a cluster that signs nothing
  /// tells nothing.
  boolean isOlder(boolean signs) {
    StorageNodes.Reply reply = survey.answer(proxy, ProxyPage.PATH);
    return signs && answers(reply) && !Facts.of(reply).isTrue("majorities");
  }

  /// When it last went on without a majority.
  Optional<Instant> continued() {
    return Facts.of(survey.answer(proxy, ProxyPage.PATH)).moment("continued");
  }

  private static @Nullable ClientFigures clients(Facts facts) {
    if (!facts.isThere()) {
      return null;
    }
    return new ClientFigures(
        facts.count("requests"),
        facts.count("failed"),
        histogram(facts.at("reads")),
        histogram(facts.at("writes")));
  }

  private static SortedMap<Long, Long> histogram(Facts told) {
    SortedMap<Long, Long> counts = new TreeMap<>();
    told.node().properties().stream()
        .map(Map.Entry::getKey)
        .filter(millis -> millis.matches("[0-9]{1,9}"))
        .limit(MAX_LIMITS)
        .forEach(millis -> counts.put(Long.valueOf(millis), told.count(millis)));
    return counts;
  }
}
