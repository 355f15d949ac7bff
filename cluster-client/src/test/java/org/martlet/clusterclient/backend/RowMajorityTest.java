package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.backend.WithoutMajority.Work;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RowReport;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

/// The container is on `d0`, `d1` and `d2`, unless a test says otherwise.
class RowMajorityTest {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);
  private static final BackendConfig CONFIG = BackendConfig.defaults();
  private static final BackendRequest PUT =
      BackendRequest.of("PUT", ObjectPath.object("a", "c", "o"), new Headers(), "tx");

  private enum State {
    WELL,
    DOWN,
    PAUSED,
    FULL,
    BLANK,
    NEWCOMER,
    LEFT
  }

  private final Map<String, State> states = new HashMap<>();
  private final Map<String, List<ListingRow>> stored = new HashMap<>();
  private final List<String> requests = new ArrayList<>();
  private final ErrorLimiter limiter =
      new ErrorLimiter(CONFIG.errorLimit(), CONFIG.errorInterval(), CLOCK);
  private Ring ring = ring(0, 1, 2);
  private List<Ring> previous = List.of();
  private long now;
  private WithoutMajority without;
  private RowMajority rows = rows(Consistency.STRONG);

  private RowMajority rows(Consistency consistency) {
    WaitClock waits =
        new WaitClock() {
          @Override
          public long nanos() {
            return now;
          }

          @Override
          public void sleep(Semaphore wake, long nanos) {
            now += wake.tryAcquire() ? 0 : nanos;
          }
        };
    BackendClient client =
        new BackendClient(
            new AnsweringClient((server, request) -> answer(request)),
            BackendSignature.none(CLOCK),
            limiter,
            CONFIG,
            waits);
    without = new WithoutMajority(StoragePolicies.single(consistency), CLOCK);
    return new RowMajority(client, container -> place(), without);
  }

  private Placement place() {
    ObjectHash hash = new ObjectHash(0, 0);
    return new Placement(
        ring, ring.partition(hash), ring.primaries(ring.partition(hash)), previous, hash);
  }

  private static RingDevice device(int i) {
    return RingDevice.of(new DeviceId(i), 1, i, "10.0.0." + i, 6201, "d" + i, 1);
  }

  private static Ring ring(int... primaries) {
    int[][] table = Arrays.stream(primaries).mapToObj(i -> new int[] {i}).toArray(int[][]::new);
    return Ring.of(0, IntStream.range(0, 5).mapToObj(RowMajorityTest::device).toList(), table, 1);
  }

  private CompletableFuture<Response> answer(Request request) {
    requests.add(request.method() + " " + request.rawPath());
    String device = request.rawPath().split("/", -1)[1];
    State state = states.getOrDefault(device, State.WELL);
    return switch (state) {
      case DOWN -> CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "down"));
      case PAUSED -> new CompletableFuture<>();
      default ->
          Bodies.readAll(request.body(), 1 << 20)
              .thenApply(body -> serve(device, state, request.rawPath(), body));
    };
  }

  private Response serve(String device, State state, String path, byte[] body) {
    if (path.endsWith("/rows")) {
      return Response.text(200, "the container");
    }
    if (path.endsWith("/merge")) {
      assertThat(body).asString().isEqualTo("the container");
      states.replace(device, State.BLANK, State.WELL);
      return Response.empty(204, Headers.of(BackendHeaders.PRIMARY, "" + (state != State.LEFT)));
    }
    int status =
        switch (state) {
          case FULL -> 507;
          case BLANK, LEFT -> 404;
          case NEWCOMER -> UpdateBatch.STORED_BY_NEWCOMER;
          default -> 201;
        };
    if (status / 100 == 2) {
      stored.put(device, UpdateBatch.decodeRows(body).getFirst().rows());
    }
    return new Response(200, new Headers(), Body.of(UpdateBatch.encodeResults(List.of(status))));
  }

  private static ListingRow row(long ticks) {
    Timestamp at = Timestamp.ofTicks(ticks);
    return new ListingRow("o", at, at, at, false, 1, "etag", "type", 0);
  }

  /// An object server's response with the row of this time, which these devices have taken.
  private static Headers told(long ticks, int... takenBy) {
    Headers response = new Headers();
    List<String> devices =
        Arrays.stream(takenBy).mapToObj(i -> BackendNode.key(device(i))).toList();
    new RowReport(row(ticks), devices).write(response);
    return response;
  }

  private boolean confirms(Headers... responses) throws InterruptedException {
    return rows.confirm(PUT, List.of(responses)) == Confirmation.Result.CONFIRMED;
  }

  @Test
  void aHealthyWriteNeedsNoRequest() throws Exception {
    assertThat(confirms(told(1, 0), told(1, 2))).isTrue();
    assertThat(confirms(told(1, 0, 1))).as("one object replica").isTrue();
    ring = ring(0);
    assertThat(confirms(told(1, 0), told(1))).as("one container replica").isTrue();
    assertThat(requests).isEmpty();
    assertThat(rows.sent()).isZero();
  }

  @Test
  void aChangeThatListingsDoNotShowNeedsNoRow() throws Exception {
    assertThat(confirms(new Headers(), new Headers())).isTrue();
    assertThat(requests).isEmpty();

    assertThat(confirms(new Headers(), told(1, 0))).as("one row is enough").isTrue();
    assertThat(stored).containsOnlyKeys("d1", "d2");
  }

  @Test
  void aDeviceCountsOnceAndOnlyIfItIsAPrimary() throws Exception {
    assertThat(confirms(told(1, 0), told(1, 0), told(1, 4))).isTrue();
    assertThat(requests).containsExactly("UPDATE /d1", "UPDATE /d2");
    assertThat(stored.get("d1")).containsExactly(row(1));
    assertThat(rows.sent()).isOne();
  }

  @Test
  void aSupersededWriteBringsTheRowOfItsRival() throws Exception {
    assertThat(confirms(told(2), told(2))).isTrue();
    assertThat(stored.get("d0")).containsExactly(row(2));
  }

  @Test
  void aPausedDeviceCostsNoTimeAndGetsNoPileOfRequests() throws Exception {
    states.put("d1", State.PAUSED);
    for (int i = 0; i < 100; i++) {
      assertThat(confirms(told(1, 0), told(1))).isTrue();
    }
    assertThat(now).isZero();
    assertThat(requests).filteredOn("UPDATE /d1"::equals).hasSize(32);

    states.put("d1", State.WELL);
    states.put("d2", State.PAUSED);
    assertThat(confirms(told(1, 0), told(1))).as("it is asked when it is needed").isTrue();
    assertThat(Duration.ofNanos(now)).isLessThan(Duration.ofMillis(25));
  }

  @Test
  void aDeviceIsNoLongerErrorLimitedOnceItTakesARow() throws Exception {
    limiter.unusable(device(1));
    assertThat(confirms(told(1, 0), told(1))).isTrue();
    assertThat(limiter.limitedDevices()).isZero();
  }

  @Test
  void aDeviceThatMissedTheContainerIsGivenIt() throws Exception {
    states.put("d0", State.BLANK);
    states.put("d1", State.PAUSED);
    assertThat(confirms(told(1), told(1))).isTrue();
    assertThat(stored).containsOnlyKeys("d0", "d2");
    assertThat(requests).contains("POST /d2/replication/rows", "POST /d0/replication/merge");
    assertThat(now).isZero();
  }

  @Test
  void aContainerThatNobodyHasIsNotMade() throws Exception {
    List.of("d0", "d1", "d2").forEach(device -> states.put(device, State.BLANK));
    assertThat(confirms(told(1), told(1))).isFalse();
    assertThat(requests).hasSize(3);
  }

  @Test
  void withoutAMajorityThePolicyDecides() throws Exception {
    states.put("d1", State.DOWN);
    states.put("d2", State.FULL);
    assertThat(confirms(told(1, 0), told(1))).isFalse();
    assertThat(without.count(Work.LISTING, false)).isOne();
    assertThat(now).isZero();

    rows = rows(Consistency.AVAILABLE);
    states.put("d2", State.PAUSED);
    assertThat(confirms(told(1, 0), told(1))).isTrue();
    assertThat(without.count(Work.LISTING, true)).isOne();
    assertThat(Duration.ofNanos(now)).isEqualTo(CONFIG.patience());
  }

  @Test
  void aFormerPrimaryGetsRowsOnlyIfItIsNeeded() throws Exception {
    previous = List.of(ring);
    ring = ring(0, 1, 3);
    assertThat(confirms(told(1, 0), told(1, 3))).isTrue();
    assertThat(stored)
        .as("d2 cannot hand over a listing that keeps changing")
        .containsOnlyKeys("d1");

    states.put("d1", State.PAUSED);
    assertThat(confirms(told(1, 0), told(1, 3))).isTrue();
    assertThat(stored).containsKey("d2");
    assertThat(Duration.ofNanos(now)).isLessThan(Duration.ofMillis(300));
  }

  @Test
  void whileTheRingChangesEachRingNeedsItsMajority() throws Exception {
    previous = List.of(ring);
    ring = ring(0, 1, 3);
    states.put("d3", State.NEWCOMER);
    states.put("d1", State.DOWN);
    assertThat(confirms(told(1, 0), told(1))).isTrue();
    assertThat(stored).containsOnlyKeys("d2", "d3");

    states.put("d2", State.DOWN);
    assertThat(confirms(told(1, 0), told(1))).isFalse();
    states.put("d2", State.LEFT);
    assertThat(confirms(told(1, 0), told(1))).isTrue();

    previous = List.of();
    assertThat(confirms(told(1, 0), told(1))).as("without the ring before").isFalse();
  }
}
