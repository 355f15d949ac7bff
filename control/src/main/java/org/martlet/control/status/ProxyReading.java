package org.martlet.control.status;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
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
    StorageNodes.Reply<?> reply = survey.answer(proxy, ProxyPage.PATH);
    ProxyPage.Report told = report().orElse(null);
    List<String> services = List.of("proxy " + proxy.port());
    if (told != null) {
      return new ClusterStatus.Proxy(
          survey.node(proxy, services, told.version(), told.started(), told.time()),
          told.instance(),
          clients(told.clients()));
    }
    boolean answers = answers(reply);
    ClusterStatus.Node node =
        new ClusterStatus.Node(
            proxy.toString(),
            services,
            answers,
            answers ? null : reply.fault(),
            null,
            null,
            survey.ready(proxy),
            null);
    return new ClusterStatus.Proxy(node, "", null);
  }

  private Optional<ProxyPage.Report> report() {
    return survey.report(proxy, ProxyPage.PATH, ProxyPage.Report.class);
  }

  /// Where requests are not signed, a proxy takes this one for a client's, and refuses it.
  private static boolean answers(StorageNodes.Reply<?> reply) {
    return reply.message() != null || (reply.status() != 0 && reply.status() != REFUSED);
  }

  /// When it last went on without a majority.
  Optional<Instant> continued() {
    return report().map(ProxyPage.Report::continued);
  }

  private static @Nullable ClientFigures clients(@Nullable ClientFigures told) {
    return told == null
        ? null
        : new ClientFigures(
            told.requests(), told.failed(), first(told.reads()), first(told.writes()));
  }

  private static SortedMap<Long, Long> first(SortedMap<Long, Long> counts) {
    return ImmutableSortedMap.copyOf(Iterables.limit(counts.entrySet(), MAX_LIMITS));
  }
}
