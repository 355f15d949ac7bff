package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.clusterclient.backend.RegisterDevices;
import org.martlet.clusterclient.backend.SimulatedNetwork.Answers;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.object.SimulatedFaults.Weather;

/// Clients read and write a few objects through three proxies with different clocks. Their
/// histories must be linearizable. Devices that lie take one rule of ADR 25 out at a time, and then
/// the checker must object.
///
/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Tag("short")
@Tag("simulations")
class ObjectsSimTest {
  private static final int SEEDS_TO_FIND = 1000;

  private static long[] seeds() {
    return Seeds.from(1, 2, 20);
  }

  @ParameterizedTest
  @EnumSource
  void historiesAreLinearizableAndOnlyAStormMakesPlainRequestsFail(Weather weather)
      throws InterruptedException {
    int plain = 0;
    List<String> unavailable = new ArrayList<>();
    for (long seed : seeds()) {
      SimulatedClients clients = new SimulatedClients(seed, weather, all -> all::answer).run();
      assertThat(clients.history.violations()).as("-Dsim.seed=%d", seed).isEmpty();
      plain += clients.plain;
      clients.unavailable.forEach(request -> unavailable.add(request + " of seed " + seed));
    }
    assertThat(unavailable)
        .as("503s among %d plain requests", plain)
        .hasSizeLessThanOrEqualTo(
            switch (weather) {
              case CALM -> 0;
              case ONE_AWAY -> plain / 200;
              case STORM -> plain / 2;
            });
  }

  @Test
  void aSeedStandsForOneHistory() throws InterruptedException {
    List<String> runs = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      SimulatedClients clients = new SimulatedClients(2, Weather.STORM, all -> all::answer).run();
      runs.add(clients.history.size() + " " + clients.unavailable + " " + clients.time.nanos());
    }
    assertThat(runs.getFirst()).isEqualTo(runs.getLast());
  }

  /// The device that a read reaches first answers for all.
  @Test
  void theCheckerObjectsWithoutTheSecondAnswer() throws InterruptedException {
    assertIsFound(
        4,
        Weather.ONE_AWAY,
        devices -> {
          Map<String, String> first = new HashMap<>();
          return (device, request, body) ->
              devices.answer(
                  isRead(request) ? first.computeIfAbsent(id(request), id -> device) : device,
                  request,
                  body);
        });
  }

  /// A device does not store what is written back to it, but shows it to the read that brought it.
  @Test
  void theCheckerObjectsWithoutTheWriteBack() throws InterruptedException {
    assertIsFound(
        64,
        Weather.STORM,
        devices -> {
          Map<String, String> sources = new HashMap<>();
          return (device, request, body) -> {
            if (request.rawPath().endsWith("/replication/record")) {
              sources.put(id(request), device);
              return Response.empty(404);
            }
            String shown = isRead(request) ? sources.getOrDefault(id(request), device) : device;
            return devices.answer(shown, request, body);
          };
        });
  }

  /// Devices deny that they took the first attempt of a PUT, so the proxy sends it again.
  @Test
  void theCheckerObjectsIfAWriteThatAMajorityTookIsRepeated() throws InterruptedException {
    assertIsFound(
        50,
        Weather.CALM,
        devices ->
            (device, request, body) -> {
              Response response = devices.answer(device, request, body);
              if (response.status() != 201) {
                return response;
              }
              DeviceChange change = CommandCodec.decode("PUT", request.headers());
              return change.isTentative() && body.length <= SimulatedProxy.WHOLE_BODY
                  ? Response.empty(
                      409, Headers.of(BackendHeaders.STORED_TIMESTAMP, change.at().internal()))
                  : response;
            });
  }

  /// An upload that a promise meets during its body gets 503, whatever the weather.
  @ParameterizedTest
  @EnumSource
  void plainAndConditionalWritesOfOneObjectAreLinearizable(Weather weather)
      throws InterruptedException {
    int plain = 0;
    int unavailable = 0;
    for (long seed : seeds()) {
      SimulatedClients clients =
          new SimulatedClients(seed, weather, all -> all::answer).mixingWrites().run();
      assertThat(clients.history.violations()).as("-Dsim.seed=%d", seed).isEmpty();
      plain += clients.plain;
      unavailable += clients.unavailable.size();
    }
    assertThat(unavailable).isLessThanOrEqualTo(plain / (weather == Weather.STORM ? 2 : 25));
  }

  /// Four in ten devices fail at the end of a streamed body, before or after they have stored it.
  @Test
  void uploadsThatAreCompletedAreLinearizable() throws InterruptedException {
    var readBack = new AtomicInteger();
    for (long seed : seeds()) {
      Random random = new Random(seed);
      Function<RegisterDevices, Answers> failing =
          devices ->
              (device, request, body) -> {
                if (isRead(request) && request.headers().contains(BackendHeaders.OPEN_EXPIRED)) {
                  readBack.incrementAndGet();
                }
                int dice =
                    request.headers().contains(BackendHeaders.COMMIT) ? random.nextInt(10) : 9;
                Response response = dice < 3 ? null : devices.answer(device, request, body);
                return dice < 4 ? Response.empty(500) : response;
              };
      var clients = new SimulatedClients(seed, Weather.STORM, failing).mixingWrites().run();
      assertThat(clients.history.violations()).as("-Dsim.seed=%d", seed).isEmpty();
    }
    assertThat(readBack).hasPositiveValue();
  }

  @Test
  void theCheckerObjectsIfPlainWritesPassPromises() throws InterruptedException {
    Function<RegisterDevices, Answers> lie =
        devices ->
            (device, request, body) -> {
              request.headers().remove(BackendHeaders.HEEDS_PROMISES);
              return devices.answer(device, request, body);
            };
    assertIsFound(8, seed -> new SimulatedClients(seed, Weather.CALM, lie).mixingWrites());
  }

  @Test
  void halfDoneWritesBehindDifferentCutsAreLinearizable() throws InterruptedException {
    for (long seed : Seeds.from(1, 10, 200)) {
      assertThat(behindCuts(seed, true).run().history.violations())
          .as("-Dsim.seed=%d", seed)
          .isEmpty();
    }
  }

  @Test
  void theCheckerObjectsWithoutFences() throws InterruptedException {
    assertIsFound(1, seed -> behindCuts(seed, false));
  }

  @Test
  void failedWritesThatHandoffsDeliverAreLinearizable() throws InterruptedException {
    for (long seed : Seeds.from(1, 10, 200)) {
      assertThat(withHandoffs(seed).run().history.violations()).as("-Dsim.seed=%d", seed).isEmpty();
    }
  }

  /// Half of the plain writes reach only a handoff, which delivers them while a conditional write
  /// is on its way. That one then reaches a single primary, and its proxy is cut off.
  private static SimulatedClients withHandoffs(long seed) {
    Random random = new Random(seed);
    Map<String, Boolean> isCutOff = new HashMap<>();
    Set<String> ended = new HashSet<>();
    Map<String, List<Runnable>> deliveries = new HashMap<>();
    Function<RegisterDevices, Answers> handoff =
        devices ->
            (device, request, body) -> {
              Headers headers = request.headers();
              if (headers.contains(BackendHeaders.HEEDS_PROMISES)
                  && isCutOff.computeIfAbsent(id(request), any -> random.nextBoolean())) {
                headers.remove(BackendHeaders.HEEDS_PROMISES);
                headers.remove(BackendHeaders.TENTATIVE);
                deliveries
                    .computeIfAbsent(device + request.rawPath(), any -> new ArrayList<>())
                    .add(() -> devices.answer(device, request, body));
                return Response.empty(503);
              }
              boolean isChange = headers.contains(BackendHeaders.CLAIMED);
              if (isChange
                  && deliveries.containsKey(device + request.rawPath())
                  && !device.equals("d0")) {
                deliveries.remove(device + request.rawPath()).forEach(Runnable::run);
                ended.add(id(request));
              }
              if (!isChange && ended.contains(id(request))) {
                return Response.empty(503);
              }
              return devices.answer(device, request, body);
            };
    return new SimulatedClients(seed, Weather.CALM, handoff).mixingWrites();
  }

  @ParameterizedTest
  @EnumSource
  void noWriteIsStoredAsTwoVersions(Weather weather) throws InterruptedException {
    int plain = 0;
    int unavailable = 0;
    for (long seed : Seeds.from(1, 10, 100)) {
      SimulatedClients clients =
          new SimulatedClients(seed, weather, all -> all::answer)
              .mixingWrites()
              .keepingVersions()
              .run();
      assertThat(clients.history.violations()).as("-Dsim.seed=%d", seed).isEmpty();
      assertThat(clients.devices.storedTwice()).as("-Dsim.seed=%d", seed).isEmpty();
      plain += clients.plain;
      unavailable += clients.unavailable.size();
    }
    assertThat(unavailable).isLessThanOrEqualTo(plain / (weather == Weather.STORM ? 2 : 25));
  }

  /// Most requests miss one primary, and the changes of half of them reach only one.
  private static SimulatedClients behindCuts(long seed, boolean storesFences) {
    Random random = new Random(seed);
    Map<String, Integer> cuts = new HashMap<>();
    Set<String> ended = new HashSet<>();
    Function<RegisterDevices, Answers> cutOff =
        devices ->
            (device, request, body) -> {
              int cut = cuts.computeIfAbsent(id(request), any -> random.nextInt(8));
              if (device.equals("d" + cut % 4) || ended.contains(id(request))) {
                return Response.empty(503);
              }
              if (cut >= 4
                  && List.of("PUT", "DELETE").contains(request.method())
                  && !request.rawPath().contains("/replication/")) {
                ended.add(id(request));
              }
              if (!storesFences) {
                request.headers().remove(BackendHeaders.FENCE);
              }
              return devices.answer(device, request, body);
            };
    return new SimulatedClients(seed, Weather.CALM, cutOff).mixingWrites();
  }

  private static void assertIsFound(
      long first, Weather weather, Function<RegisterDevices, Answers> lie)
      throws InterruptedException {
    assertIsFound(first, seed -> new SimulatedClients(seed, weather, lie));
  }

  /// @param first a seed that has shown it; after a change of the product, it may take a later one
  private static void assertIsFound(long first, LongFunction<SimulatedClients> runs)
      throws InterruptedException {
    for (long seed = first; seed < first + SEEDS_TO_FIND; seed++) {
      if (!runs.apply(seed).run().history.violations().isEmpty()) {
        return;
      }
    }
    throw new AssertionError("no violation in " + SEEDS_TO_FIND + " seeds");
  }

  private static boolean isRead(Request request) {
    return List.of("GET", "HEAD").contains(request.method())
        && !request.rawPath().contains("/replication/")
        && !request.headers().contains(BackendHeaders.LATEST_CLOCK);
  }

  private static String id(Request request) {
    return request.headers().get(BackendHeaders.TRANSACTION);
  }
}
