package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.Timing;

class PreviousRingsTest {
  private final RingHolder moving = new RingHolder(ring(1, 0, 1));
  private final RingHolder still = new RingHolder(ring(1, 0, 1));
  private final Map<String, String> answers = new TreeMap<>();
  private final List<String> asked = new ArrayList<>();
  private final Set<String> heard = new HashSet<>();
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final PreviousRings rings =
      new PreviousRings(
          new ClusterRings(still, still, Map.of(0, still, 1, moving)),
          new AnsweringClient(this::answer),
          BackendConfig.defaults(),
          Timing.of(now::get));

  private static Ring ring(long version, int... ids) {
    List<RingDevice> devices = new ArrayList<>();
    int[][] rows = new int[ids.length][1];
    for (int i = 0; i < ids.length; i++) {
      devices.add(RingDevice.of(new DeviceId(ids[i]), 1, ids[i], "10.0.0." + ids[i], 6200, "d", 1));
      rows[i][0] = ids[i];
    }
    return Ring.of(0, devices, rows, version);
  }

  private void answers(int device, boolean settled, long version) {
    answers(device, "'version': %d, 'settled': %s, 'complete': %2$s".formatted(version, settled));
  }

  /// @param ring the fields of the ring that moves; it has no newcomers unless they say so
  private void answers(int device, String ring) {
    String json =
        """
        {'paused': false, 'holdings': [], 'fragments': [], 'repairs': [], 'services': [],
         'waiting_part_bytes': 0, 'rings': {
          'object-1': {'departed': [], 'former_servers': [], %s},
          'object': {'departed': [], 'former_servers': [], 'newcomers': false,
                     'version': 1, 'settled': true, 'complete': true}}}
        """;
    String fields = ring.contains("newcomers") ? ring : ring + ", 'newcomers': false";
    answers.put("10.0.0." + device + ":6200", json.formatted(fields).replace('\'', '"'));
  }

  @Test
  void asksNobodyWithoutAPreviousRing() {
    rings.check();
    assertThat(answers).isEmpty();
    assertThat(moving.previous()).isEmpty();
  }

  @Test
  void forgetsThePreviousRingWhenAllServersReportThatAllHasMoved() {
    moving.replace(ring(2, 1, 2));
    answers(0, true, 2);
    answers(1, true, 2);
    answers(2, false, 2);
    rings.check();
    assertThat(moving.previous()).isNotEmpty();
    answers(2, true, 2);
    rings.check();
    assertThat(moving.previous()).isEmpty();
  }

  /// Without it, a newcomer has no vote here, and one machine that fails leaves no majority.
  @Test
  void keepsThePreviousRingWhileAServerTakesItsDevicesForNewcomers() {
    moving.replace(ring(2, 1, 2));
    answers(0, true, 2);
    answers(1, true, 2);
    answers(2, "'version': 2, 'settled': true, 'complete': true, 'newcomers': true");
    rings.check();
    assertThat(moving.previous()).isNotEmpty();
    assertThat(moving.moving())
        .as("its own devices vote, so that no two wait for each other")
        .isEmpty();
    answers(2, true, 2);
    rings.check();
    assertThat(moving.previous()).isEmpty();
  }

  /// A server that lacks the previous ring calls itself complete.
  @ParameterizedTest
  @CsvSource({"0, 1, false, true", "5, 4, false, true", "0, 4, false, false", "0, 4, true, false"})
  void heldRecordsKeepAPreviousRingOnlyIfItsMajorityMayNeedThem(
      int holder, int second, boolean complete, boolean ends) {
    List<RingDevice> all = ringOf(6).devices();
    moving.replace(Ring.of(0, all, new int[][] {{0}, {1}, {2}}, 2));
    moving.settled(moving.previous());
    moving.replace(Ring.of(1, all, new int[][] {{3, 3}, {1, second}, {2, 2}}, 3));
    IntStream.range(0, 6).forEach(device -> answers(device, true, 3));
    answers(
        holder,
        "'version': 3, 'settled': false, 'complete': %s, 'held': {'d': [1]}".formatted(complete));

    rings.check();

    assertThat(moving.previous().isEmpty()).isEqualTo(ends);
  }

  @Test
  void anAddedReplicaIsWaitedForThoughNobodyHandsItOver() {
    moving.replace(ring(2, 0, 1, 2));
    assertKeptUntilComplete();
  }

  @Test
  void soIsOneThatReplacesALostDevice() {
    moving.replace(ring(2, 1, 2));
    assertKeptUntilComplete();
  }

  @Test
  void aReportThatDoesNotSayCompleteIsNotComplete() {
    moving.replace(ring(2, 0, 1, 2));
    for (String complete : List.of("", ", 'complete': null", ", 'complete': {}")) {
      for (int device = 0; device < 3; device++) {
        answers(device, "'version': 2, 'settled': true" + complete);
      }
      rings.check();
      assertThat(moving.previous()).as(complete).isNotEmpty();
    }
  }

  private void assertKeptUntilComplete() {
    for (boolean complete : List.of(false, true)) {
      for (int device = 0; device < 3; device++) {
        answers(device, "'version': 2, 'settled': true, 'complete': " + complete);
      }
      rings.check();
      assertThat(moving.previous().isEmpty()).isEqualTo(complete);
    }
  }

  @Test
  void aServerThatHasNotSeenTheNewRingHasNotSettled() {
    moving.replace(ring(2, 1, 2));
    answers(0, true, 2);
    answers(1, true, 1);
    answers(2, true, 2);
    rings.check();
    assertThat(moving.previous()).isNotEmpty();
  }

  @Test
  void aServerThatDoesNotAnswerHasNotSettled() {
    moving.replace(ring(2, 1, 2));
    answers(0, true, 2);
    answers(2, true, 2);
    for (int hour = 0; hour < 3; hour++) {
      rings.check();
      now.set(now.get().plus(Duration.ofHours(1)));
    }
    assertThat(moving.previous()).isNotEmpty();
  }

  /// Otherwise the next failure of a device would leave no majority by the previous ring.
  @Test
  void aServerThatWasStoppedAfterItLeftIsNotWaitedFor() {
    moving.replace(ring(2, 0, 1, 2));
    moving.settled(moving.previous());
    moving.replace(ring(3, 1, 2, 3));
    answers(1, true, 3);
    answers(2, true, 3);
    answers(3, true, 3);

    rings.check();

    assertThat(moving.previous()).isEmpty();
  }

  @Test
  void silentServersThatWereAMajorityAreWaitedForLong() {
    moving.replace(ring(2, 2, 3));
    answers(2, true, 2);
    answers(3, true, 2);
    rings.check();
    now.set(now.get().plus(PreviousRings.GIVEN_UP).minusSeconds(1));
    rings.check();
    assertThat(moving.previous()).isNotEmpty();
    now.set(now.get().plusSeconds(1));
    rings.check();
    assertThat(moving.previous()).isEmpty();
  }

  @Test
  void whatIsNoReportSettlesNothing() {
    moving.replace(ring(2, 1, 2));
    for (int device = 0; device < 3; device++) {
      answers.put("10.0.0." + device + ":6200", "<html>");
    }
    rings.check();
    assertThat(moving.previous()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 250})
  void whileTheLastServerMovesDataOnlyThatOneIsAskedAndOnlyForItsRings(int servers) {
    moving.replace(ringOf(servers));
    for (int device = 0; device < servers; device++) {
      answers(device, device != 7, 2);
    }
    for (int round = 0; round < 100; round++) {
      rings.check();
    }
    asked.clear();

    rings.check();

    assertThat(asked).containsExactly("/recon/martlet/replication?only=rings");
    answers(7, true, 2);
    for (int round = 0; round < servers && !moving.previous().isEmpty(); round++) {
      rings.check();
    }
    assertThat(moving.previous()).isEmpty();
    assertThat(asked).hasSizeLessThanOrEqualTo(2 * servers + 1);
  }

  @Test
  void whatAServerHasSaidInAnEarlierRoundDoesNotEndTheMove() {
    moving.replace(ringOf(25));
    for (int device = 0; device < 25; device++) {
      answers(device, true, 2);
    }
    rings.check();
    assertThat(asked).hasSizeLessThan(25);
    for (int device = 0; device < 25; device++) {
      answers(device, !heard.contains("10.0.0." + device + ":6200"), 2);
    }

    for (int round = 0; round < 25; round++) {
      rings.check();
    }

    assertThat(moving.moving()).isNotEmpty();
  }

  private static Ring ringOf(int servers) {
    return ring(2, IntStream.range(0, servers).toArray());
  }

  private CompletableFuture<Response> answer(Endpoint to, Request request) {
    String text = answers.get(to.toString());
    asked.add(request.target());
    heard.add(to.toString());
    if (text == null || !request.rawPath().equals("/recon/martlet/replication")) {
      return CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "refused"));
    }
    return CompletableFuture.completedFuture(
        new Response(200, new Headers(), Body.of(text.getBytes(StandardCharsets.UTF_8))));
  }
}
