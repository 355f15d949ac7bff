package org.martlet.control.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.control.capacity.CapacityHistory;
import org.martlet.control.change.SimulatedMachines;
import org.martlet.control.cluster.Cluster;
import org.martlet.storageservice.MemorySmallObjects;

/// A real console on each simulated machine.
class SurveysTest {

  @TempDir Path directory;

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
  private final Map<String, Surveys> consoles = new LinkedHashMap<>();
  private final Map<String, SurveyPage> pages = new HashMap<>();
  private final Map<String, MeterRegistry> meters = new HashMap<>();
  private SimulatedMachines machines;

  private void start(int count) throws Exception {
    machines = new SimulatedMachines(directory, SimulatedMachines.replicated(count, 1));
    Cluster cluster = machines.cluster;
    for (int number = 1; number <= count; number++) {
      String host = "m" + number;
      meters.put(host, new SimpleMeterRegistry());
      consoles.put(host, console(machines, meters.get(host), now::get));
      pages.put(host, new SurveyPage(cluster.signature(InstantSource.system()), Runnable::run));
      pages.get(host).servedBy(consoles.get(host));
    }
    HttpHandler missing = any -> completedFuture(Response.empty(404));
    machines.otherPages =
        (server, request) ->
            server.port() != 8080
                ? completedFuture(Response.empty(404))
                : Optional.ofNullable(pages.get(server.host()))
                    .map(page -> page.beforeProxy(missing))
                    .orElse(missing)
                    .handle(new Received(request));
  }

  private record Received(Request request) implements ServerRequest {
    @Override
    public InetSocketAddress remoteAddress() {
      return new InetSocketAddress(0);
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  private static Surveys console(
      SimulatedMachines machines, MeterRegistry meters, InstantSource clock) {
    CapacityHistory capacity = CapacityHistory.in((container, most) -> new MemorySmallObjects());
    return new Surveys(
        machines.cluster,
        meters,
        UUID.randomUUID(),
        null,
        clock,
        capacity,
        patience -> machines.client);
  }

  @AfterEach
  void stop() {
    consoles.values().forEach(Surveys::close);
  }

  /// @return its requests
  private long minute() {
    now.set(now.get().plusSeconds(60));
    machines.talk();
    consoles.forEach(
        (host, console) -> {
          if (!machines.down.contains(host)) {
            console.minute();
          }
        });
    return machines.talk().requests();
  }

  private long oneSurvey() {
    machines.talk();
    new Survey(new StorageNodes(machines.cluster, StorageNodes.PATIENCE, machines.client), now::get)
        .take();
    return machines.talk().requests();
  }

  private double copiesOnline(String host) {
    return meters.get(host).get("martlet.console.copies.online").gauge().value();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 60})
  @Tag("slow")
  void oneConsoleSurveysForAllWhetherTheyAreWatchedOrNot(int count) throws Exception {
    start(count);
    minute();

    assertThat(minute()).isEqualTo(oneSurvey() + count);
    for (Surveys watched : consoles.values()) {
      assertThat(Json.MAPPER.readTree(watched.status()).path("devices")).hasSize(count);
    }
    assertThat(machines.talk().requests()).isEqualTo(count);
    assertThat(copiesOnline("m" + count)).isEqualTo(3);
    assertThat(Json.MAPPER.readTree(consoles.get("m2").lately()).path("times")).hasSize(2);
  }

  @Test
  void aSurveyIsGivenOnlyForASignature() throws Exception {
    start(6);
    Headers wrong = Headers.of(BackendHeaders.SIGNATURE, "wrong");
    Request request = Request.withoutBody("GET", SurveyPage.Part.STATUS.path(), wrong);

    assertThat(machines.otherPages.apply(new Endpoint("m1", 8080), request).join().status())
        .isEqualTo(401);
  }

  @Test
  void inASmallClusterEachConsoleSurveysForItself() throws Exception {
    start(Surveyor.FEW);

    assertThat(minute()).isEqualTo(Surveyor.FEW * oneSurvey());
  }

  @Test
  void theNextConsoleTakesOverAndKeepsItsTaskWhenTheFirstIsBack() throws Exception {
    start(8);
    minute();

    machines.down.add("m1");
    for (int minute = 0; minute < 2; minute++) {
      minute();
    }

    assertThat(copiesOnline("m8")).isEqualTo(2);
    assertThat(minute()).isEqualTo(oneSurvey() + 7);
    machines.down.clear();
    assertThat(minute()).isLessThanOrEqualTo(2 * oneSurvey() + 8);
    assertThat(copiesOnline("m8")).isEqualTo(3);
  }

  @Test
  void aConsoleThatFindsNoOtherSurveysForItself() throws Exception {
    start(8);
    pages.clear();

    minute();

    assertThat(copiesOnline("m3")).isEqualTo(3);
    assertThat(Json.MAPPER.readTree(consoles.get("m3").status()).path("devices")).hasSize(8);
  }

  @Test
  void theNotablePassesAreThoseWithTroubleAndTheOldestOfTheOthers() {
    String json =
        """
        {"holdings": [
          {"space": "object", "device": "new", "pass": {"number": 1, "last_complete": "2026-01-02T00:00:00Z"}},
          {"space": "object", "device": "old", "pass": {"number": 1, "last_complete": "2026-01-01T00:00:00Z"}},
          {"space": "account", "device": "seen", "pass": {"number": 1, "last_complete": "2026-01-02T00:00:00Z"}},
          {"space": "account", "device": "never", "pass": {"number": 1}},
          {"space": "object", "device": "unlooked", "pass": {"number": 0}},
          {"space": "object", "device": "waits", "pass": {"number": 1, "waiting": ["paused"]}},
          {"space": "object", "device": "misses", "pass": {"number": 1, "peers_down": [{}]}},
          {"space": "object", "device": "failed", "pass": {"number": 1}, "faults": [{}]},
          {"space": "object", "device": "moves", "pass": {"number": 1}, "backlog": {"handoff_partitions": 1}},
          {"space": "object", "device": "holds", "pass": {"number": 1}, "backlog": {"handoffs_held": 1}}]}
        """;

    assertThat(Lenient.read(json.getBytes(UTF_8), ReplicationReport.class).notable().holdings())
        .extracting(ReplicationReport.Holding::device)
        .containsExactly("unlooked", "waits", "misses", "failed", "moves", "holds", "never", "old");
  }
}
