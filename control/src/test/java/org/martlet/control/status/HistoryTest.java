package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Buckets;
import org.martlet.control.recon.ClientFigures;

final class HistoryTest {
  private static final Instant NOW = Instant.parse(Samples.NOW);
  private static final Traffic.Since QUIET = untimed(0, 0);
  private static final String HERE = "here";

  private static ClusterStatus status(
      ClusterStatus.Node node, String device, long ring, boolean settled) {
    return Samples.status(
        List.of(node),
        List.of(Samples.device("n1:6200", "d1", device, null)),
        List.of(new ClusterStatus.RingState("object", ring, ring, settled, List.of(), false)),
        List.of(),
        new ClusterStatus.Outbox(0, 0, 0));
  }

  private static ClusterStatus.Node up(long seconds, String version) {
    return new ClusterStatus.Node(
        "n1:6200", List.of("object 6200"), true, null, version, seconds, true, 0.0);
  }

  private static List<String> between(ClusterStatus before, ClusterStatus now) {
    return Events.between(before, now).stream()
        .map(event -> event.about() + " " + event.text())
        .toList();
  }

  @Test
  void whatChangesIsAnEvent() {
    ClusterStatus well = status(up(60, "1"), "online", 3, true);
    assertThat(between(well, status(up(65, "1"), "online", 3, true))).isEmpty();
    assertThat(between(well, status(up(5, "2"), "offline", 4, false)))
        .containsExactly(
            "n1:6200 was restarted, with version 2",
            "n1:6200 d1 is offline",
            "ring object version 4 is in force");
    assertThat(between(status(up(5, "1"), "hung", 3, false), well))
        .containsExactly(
            "n1:6200 d1 is online",
            "ring object no device has data that belongs elsewhere by version 3");
  }

  @Test
  void aServerThatIsAwayIsOneEventHoweverManyDisksItHas() {
    ClusterStatus well = status(up(60, "1"), "online", 3, true);
    ClusterStatus away = status(Samples.node("n1:6200", "refused"), "unknown", 3, true);
    assertThat(between(well, away)).containsExactly("n1:6200 does not answer: refused");
    assertThat(between(away, well)).containsExactly("n1:6200 answers again");
  }

  @Test
  void aDayAndAThousandEventsAreKept() {
    History history = new History();
    for (int i = 0; i < 1500; i++) {
      history.looked(status(up(60, "1"), i % 2 == 0 ? "online" : "hung", 3, true));
      history.minute(NOW.plusSeconds(60L * i), new Traffic.Look(untimed(i, 0), List.of()));
    }
    History.Lately lately = history.lately(List.of());
    assertThat(lately.events()).hasSize(1000);
    assertThat(lately.events().getFirst().text()).isEqualTo("hangs");
    assertThat(lately.requests()).hasSize(1440).startsWith(60L).endsWith(1499L);
    assertThat(lately.times()).hasSize(1440).startsWith(NOW.getEpochSecond() + 3600);
  }

  @Test
  void silenceIsToldOnce() {
    History history = new History();
    history.looked(Samples.well());
    history.silent(NOW);
    history.silent(NOW);
    history.minute(NOW, new Traffic.Look(QUIET, List.of()));
    history.looked(Samples.well());
    assertThat(history.lately(List.of()).events())
        .extracting(Events.Event::text)
        .containsExactly("storage servers answer again", "no storage server answers");
    assertThat(history.lately(List.of()).freeBytes()).containsOnlyNulls();
  }

  @Test
  void onlyRequestsOfClientsCount() {
    MeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Traffic traffic = new Traffic(registry, HERE);
    count(registry, "proxy", "object", 200, 5);
    count(registry, "s3", "object", 503, 2);
    count(registry, "object", "object", 200, 50);
    count(registry, "proxy", "other", 200, 50);
    assertThat(traffic.since(List.of()).all()).isEqualTo(untimed(7, 2));
    assertThat(traffic.since(List.of()).all()).isEqualTo(QUIET);
    Timer reads =
        Timer.builder("martlet.http.first.byte")
            .serviceLevelObjectives(Buckets.latency())
            .tags("server", "proxy", "resource", "object", "verb", "GET")
            .register(registry);
    for (int i = 0; i < 1000; i++) {
      reads.record(Duration.ofMillis(i < 5 ? 900 : 15));
    }
    assertThat(traffic.since(List.of()).all().readMillis()).isEqualTo(20);
    reads.record(Duration.ofMillis(300));
    assertThat(traffic.since(List.of()).all().readMillis()).isEqualTo(500);
    assertThat(traffic.since(List.of()).all().readMillis()).isNull();
  }

  private static ClusterStatus.Proxy proxy(
      String address, String instance, @Nullable ClientFigures clients, @Nullable String fault) {
    return new ClusterStatus.Proxy(Samples.node(address, fault), instance, clients);
  }

  private static Traffic.Since untimed(long requests, long failed) {
    return new Traffic.Since(requests, failed, null, null, null, null);
  }

  private static ClientFigures figures(long requests, long failed, long fast, long all) {
    return new ClientFigures(
        requests,
        failed,
        new TreeMap<>(Map.of(20L, fast, 500L, all)),
        new TreeMap<>(Map.of(50L, fast, 1000L, all)));
  }

  @Test
  void theRequestsToAllProxiesCount() {
    MeterRegistry registry = new SimpleMeterRegistry();
    Traffic traffic = new Traffic(registry, HERE);
    count(registry, "proxy", "object", 200, 5);
    ClusterStatus.Proxy old = proxy("n3:8080", "", null, null);
    ClusterStatus.Proxy away = proxy("n4:8080", "", null, "no answer: refused");
    traffic.since(List.of(proxy("n2:8080", "two", figures(100, 10, 50, 50), null), old, away));
    count(registry, "proxy", "object", 503, 1);
    Traffic.Look look =
        traffic.since(List.of(proxy("n2:8080", "two", figures(130, 12, 60, 70), null), old, away));
    assertThat(look.all()).isEqualTo(new Traffic.Since(31, 3, 500L, 20L, 1000L, 50L));
    assertThat(look.proxies())
        .containsExactly(
            new Traffic.OfProxy("this proxy", null, untimed(1, 1)),
            new Traffic.OfProxy("n2:8080", null, new Traffic.Since(30, 2, 500L, 20L, 1000L, 50L)),
            new Traffic.OfProxy("n3:8080", null, null),
            new Traffic.OfProxy("n4:8080", "no answer: refused", null));
  }

  @Test
  void thisProxyCountsOnceAndANewProcessFromItsNextLook() {
    MeterRegistry registry = new SimpleMeterRegistry();
    Traffic traffic = new Traffic(registry, HERE);
    count(registry, "proxy", "object", 200, 5);
    assertThat(traffic.since(List.of(proxy("n1:8080", HERE, figures(5, 0, 0, 0), null))))
        .isEqualTo(
            new Traffic.Look(
                untimed(5, 0), List.of(new Traffic.OfProxy("n1:8080", null, untimed(5, 0)))));
    traffic.since(List.of(proxy("n2:8080", "two", figures(100, 0, 0, 0), null)));
    assertThat(
            traffic
                .since(List.of(proxy("n2:8080", "two again", figures(3, 0, 0, 0), null)))
                .all()
                .requests())
        .isZero();
  }

  private static void count(
      MeterRegistry registry, String server, String resource, int code, int count) {
    registry
        .counter(
            "martlet.http.requests",
            "server",
            server,
            "resource",
            resource,
            "code",
            Integer.toString(code))
        .increment(count);
  }
}
