package org.martlet.proxyserver.swift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.proxyserver.swift.ObjectFixture.PATH;
import static org.martlet.proxyserver.swift.ObjectFixture.pattern;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FakeCluster;
import org.martlet.clusterclient.backend.FakeDevice;
import org.martlet.clusterclient.backend.FakeDevice.Trick;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.proxyserver.front.ApiException;

@Timeout(20)
class ObjectPutTest {
  private static final int SMALL = 5000;
  private static final int LARGE = 300_000;

  private final ObjectFixture fixture = new ObjectFixture();

  @ParameterizedTest
  @ValueSource(ints = {0, 1, SMALL, 65_536, 65_537, LARGE})
  void storesEveryCopyAndTellsTheEtag(int size) throws Exception {
    byte[] body = pattern(size);

    Response answer = fixture.put(body, "Content-Type", "image/png", "X-Object-Meta-Color", "red");

    assertThat(answer.status()).isEqualTo(201);
    assertThat(answer.headers().get("ETag")).isEqualTo(FakeDevice.md5(body));
    assertThat(answer.headers().get("Last-Modified")).isEqualTo("Thu, 01 Jan 1970 00:16:40 GMT");
    for (FakeDevice device : fixture.primaries()) {
      FakeDevice.Kept kept = device.kept(PATH).orElseThrow();
      assertThat(kept.body()).isEqualTo(body);
      assertThat(kept.headers().get("Content-Type")).isEqualTo("image/png");
      assertThat(kept.headers().get("X-Object-Meta-Color")).isEqualTo("red");
    }
  }

  @Test
  void tellsEachDeviceAnotherReplicaOfTheContainer() throws Exception {
    fixture.put(pattern(10));
    List<Headers> heads =
        fixture.primaries().stream().map(device -> device.requests().getFirst().headers()).toList();
    assertThat(heads)
        .extracting(head -> head.get(BackendHeaders.REPLICA_INDEX))
        .containsExactlyInAnyOrder("0", "1", "2");
    assertThat(heads).extracting(head -> head.get(BackendHeaders.POLICY_INDEX)).containsOnly("0");
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void readsChunkedBodiesToTheirEnd(int size) throws Exception {
    byte[] body = pattern(size);
    assertThat(fixture.call("PUT", "c/o", new SlowBody(body, -1, null)).status()).isEqualTo(201);
    assertThat(fixture.copies(body)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void aFullDeviceIsReplacedByAHandoff(int size) throws Exception {
    byte[] body = pattern(size);
    fixture.primaries().get(1).full();

    assertThat(fixture.put(body).status()).isEqualTo(201);

    assertThat(fixture.copies(body)).isEqualTo(3);
    FakeDevice handoff = fixture.handoffs().getFirst();
    assertThat(handoff.kept(PATH)).isPresent();
    assertThat(handoff.requests().getFirst().headers().get(BackendHeaders.REPLICA_INDEX))
        .isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void tooFewDevicesAreUnavailable(int size) throws Exception {
    fixture.fake.servers.all().forEach(FakeDevice::dead);
    fixture.primaries().getFirst().always(null);

    assertThat(fixture.put(pattern(size)).status()).isEqualTo(503);
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void doesNotWaitForALateReplicaWhichMayFinish(int size) throws Exception {
    byte[] body = pattern(size);
    CompletableFuture<Void> later = new CompletableFuture<>();
    ObjectFixture hasty = new ObjectFixture(FakeCluster.simulated(Duration.ofMillis(100)));
    hasty.primaries().get(2).once(new Trick.Delay(later));

    assertThat(hasty.put(body).status()).isEqualTo(201);
    assertThat(hasty.copies(body)).isLessThan(3);

    later.complete(null);
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void outbidsAClockThatRunsAhead(int size) throws Exception {
    byte[] body = pattern(size);
    long ahead = Timestamp.of(fixture.fake.clock().instant()).ticks() + 5_000_000;
    fixture.primaries().get(0).keep(PATH, ahead, "older, but from the future");
    // Acknowledged, so on a majority: the proxy goes on when any two devices have answered.
    fixture.primaries().get(1).keep(PATH, ahead + 7, "newer, from the future");
    fixture.primaries().get(2).keep(PATH, ahead + 7, "newer, from the future");

    assertThat(fixture.put(body).status()).isEqualTo(201);

    assertThat(fixture.copies(body)).isEqualTo(3);
    for (FakeDevice device : fixture.primaries()) {
      assertThat(device.kept(PATH).orElseThrow().clock().ticks()).isEqualTo(ahead + 8);
      assertThat(device.requests().getLast().headers().get(BackendHeaders.POLICY_INDEX))
          .isEqualTo("0");
    }
  }

  @Test
  void aConcurrentWriteThatWonAtTheCommitCounts() throws Exception {
    Headers winner = Headers.of(BackendHeaders.STORED_TIMESTAMP, "0000002000.00000");
    fixture.primaries().get(0).once(new Trick.AnswerAtEnd(409, winner));
    fixture.primaries().get(1).once(new Trick.AnswerAtEnd(409, winner));

    assertThat(fixture.put(pattern(LARGE)).status()).isEqualTo(201);
  }

  @ParameterizedTest
  @CsvSource({
    SMALL + ",CLOSED,499",
    SMALL + ",TIMEOUT,408",
    LARGE + ",CLOSED,499",
    LARGE + ",TIMEOUT,408"
  })
  void aClientThatBreaksOffStoresNothing(int size, HttpFault.Kind kind, int status)
      throws Exception {
    Response answer = fixture.call("PUT", "c/o", new SlowBody(pattern(size), size + 10, kind));

    assertThat(answer.status()).isEqualTo(status);
    assertThat(fixture.copies(pattern(size))).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void aWrongEtagIsRefusedAndStoresNothing(int size) throws Exception {
    byte[] body = pattern(size);
    assertThat(fixture.put(body, "ETag", "0123456789abcdef0123456789abcdef").status())
        .isEqualTo(422);
    assertThat(fixture.copies(body)).isZero();
    assertThat(fixture.put(body, "ETag", "\"" + FakeDevice.md5(body) + "\"").status())
        .isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void createsOnlyWhereNothingIs(int size) throws Exception {
    fixture.primaries().forEach(FakeDevice::keepPromises);
    byte[] body = pattern(size);
    assertThat(fixture.put(body, "If-None-Match", "*").status()).isEqualTo(201);
    assertThat(fixture.put(pattern(size + 1), "If-None-Match", "*").status()).isEqualTo(412);
    assertThat(fixture.copies(body)).isEqualTo(3);
    assertThat(fixture.put(body, "If-None-Match", "*", "If-None-Match", "*").status())
        .isEqualTo(412);
    assertThat(fixture.put(body, "If-None-Match", "abc").status()).isEqualTo(400);
    assertThat(fixture.put(body, "If-None-Match", "\"*\"").status()).isEqualTo(412);
  }

  @Test
  void goesOnWithoutADeviceThatBreaksOffWithinTheBody() throws Exception {
    byte[] body = pattern(LARGE);
    fixture.primaries().get(1).once(new Trick.AnswerAtEnd(500, new Headers()));
    assertThat(fixture.put(body).status()).isEqualTo(201);
    assertThat(fixture.copies(body)).isEqualTo(2);
  }

  @Test
  void aStalledDeviceIsGivenUpAndMemoryStaysBounded() throws Exception {
    byte[] body = pattern(8 << 20);
    CompletableFuture<Void> never = new CompletableFuture<>();
    ObjectFixture hasty = ObjectFixture.hasty(FakeCluster.simulated());
    hasty.primaries().get(1).once(new Trick.Stall(100_000, never));

    assertThat(hasty.call("PUT", "c/o", new SlowBody(body, body.length, null)).status())
        .isEqualTo(201);
    assertThat(hasty.copies(body)).isEqualTo(2);
    never.complete(null);
  }

  @Test
  void twoStalledDevicesOfThreeAreSoonTooFew() throws Exception {
    byte[] body = pattern(8 << 20);
    CompletableFuture<Void> never = new CompletableFuture<>();
    ObjectFixture hasty = ObjectFixture.hasty(FakeCluster.simulated());
    hasty.primaries().get(0).once(new Trick.Stall(100_000, never));
    hasty.primaries().get(1).once(new Trick.Stall(100_000, never));
    hasty.primaries().subList(0, 2).forEach(FakeDevice::dead);
    hasty.handoffs().forEach(FakeDevice::dead);

    assertThat(hasty.call("PUT", "c/o", new SlowBody(body, body.length, null)).status())
        .isEqualTo(503);
    assertThat(hasty.copies(body)).isZero();
    assertThat(hasty.fake.waits.elapsed()).isEqualTo(Duration.ofSeconds(3));
    never.complete(null);
  }

  @Test
  void twoStalledDevicesThatAnswerAgainGetTheBodyAtTheEnd() throws Exception {
    byte[] body = pattern(2 << 20);
    CompletableFuture<Void> never = new CompletableFuture<>();
    ObjectFixture hasty = ObjectFixture.hasty(FakeCluster.simulated());
    hasty.primaries().get(0).once(new Trick.Stall(100_000, never));
    hasty.primaries().get(1).once(new Trick.Stall(100_000, never));

    assertThat(hasty.call("PUT", "c/o", new SlowBody(body, body.length, null)).status())
        .isEqualTo(201);
    assertThat(hasty.copies(body)).isGreaterThanOrEqualTo(2);
    never.complete(null);
  }

  @Test
  void ofTwoStalledDevicesTheOneThatGoesOnIsKept() throws Exception {
    byte[] body = pattern(8 << 20);
    CompletableFuture<Void> never = new CompletableFuture<>();
    ObjectFixture hasty = ObjectFixture.hasty(FakeCluster.simulated());
    CompletableFuture<Void> later = hasty.fake.waits.after(Duration.ofMillis(1200));
    hasty.primaries().get(0).once(new Trick.Stall(100_000, never));
    hasty.primaries().get(1).once(new Trick.Stall(100_000, later));

    assertThat(hasty.call("PUT", "c/o", new SlowBody(body, body.length, null)).status())
        .isEqualTo(201);
    assertThat(hasty.copies(body)).isEqualTo(2);
    never.complete(null);
  }

  @ParameterizedTest
  @ValueSource(ints = {SMALL, LARGE})
  void handoffsStandInForDevicesThatSayNothing(int size) throws Exception {
    byte[] body = pattern(size);
    Duration second = Duration.ofSeconds(1);
    ObjectFixture hasty = ObjectFixture.hasty(FakeCluster.simulated(Duration.ofMinutes(5), second));
    hasty.primaries().get(0).once(new Trick.Hang());
    hasty.primaries().get(2).once(new Trick.Hang());

    assertThat(hasty.put(body).status()).isEqualTo(201);
    assertThat(hasty.copies(body)).isGreaterThanOrEqualTo(2);
    assertThat(hasty.handoffs().getFirst().kept(PATH)).isPresent();
  }

  @Test
  void theClientIsNotReadFasterThanTheSlowestNeededDeviceTakes() throws Exception {
    byte[] bytes = pattern(8 << 20);
    SlowBody body = new SlowBody(bytes, bytes.length, null);
    ObjectFixture hasty = ObjectFixture.hasty(FakeCluster.simulated());
    CompletableFuture<Void> later = hasty.fake.waits.after(Duration.ofMillis(300));
    hasty.primaries().forEach(device -> device.once(new Trick.Stall(100_000, later)));
    body.watch(() -> !later.isDone());

    assertThat(hasty.call("PUT", "c/o", body).status()).isEqualTo(201);

    // What devices took before they stalled, their queues, and a piece on each side of a queue.
    assertThat(body.pulledWhileWatched()).isLessThan(100_000 + (256 << 10) + 3 * (64 << 10));
  }

  @Test
  void tooLongBodiesAreRefused() throws Exception {
    assertThat(fixture.call("PUT", "c/o", new SlowBody(new byte[0], 5_368_709_123L, null)).status())
        .isEqualTo(413);
    assertThat(fixture.primaries().getFirst().requests()).isEmpty();
  }

  @Test
  void aBodyOfUnknownLengthNeedsChunks() throws Exception {
    Request request = new Request("PUT", "/v1/a/c/o", new Headers(), Body.empty());
    assertThat(fixture.handle(fixture.context(request, "c/o")).status()).isEqualTo(411);
  }

  @Test
  void needsAContainer() throws Exception {
    assertThat(fixture.call("PUT", "missing/o", Body.empty()).status()).isEqualTo(404);
  }

  @Test
  void guessesTheContentType() throws Exception {
    fixture.call("PUT", "c/dir/photo.JPG", Body.empty());
    fixture.call("PUT", "c/plain", Body.empty());
    assertThat(kept("dir/photo.JPG").headers().get("Content-Type")).isEqualTo("image/jpeg");
    assertThat(kept("plain").headers().get("Content-Type")).isEqualTo("application/octet-stream");
  }

  private FakeDevice.Kept kept(String object) {
    return fixture.fake.servers.all().stream()
        .flatMap(device -> device.kept("/a/c/" + object).stream())
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "X-Delete-At, abc",
    "X-Delete-At, 999",
    "X-Delete-After, -5",
    "X-Delete-After, 1.5",
    "X-Delete-After, ''",
    "X-Delete-At, ''",
    "X-Object-Manifest, nocontainer",
    "X-Object-Manifest, c/?x",
    "X-Static-Large-Object, true",
    "Content-Type, text/plain;swift_bytes=3",
  })
  void refusesHeadersThatMakeNoSense(String name, String value) throws Exception {
    assertThat(fixture.put(new byte[3], name, value).status()).isEqualTo(400);
    assertThat(fixture.copies(new byte[3])).isZero();
  }

  @Test
  void recordsWhenTheObjectEnds() throws Exception {
    fixture.put(new byte[1], "X-Delete-After", "60");
    assertThat(kept("o").headers().get("X-Delete-At")).isEqualTo("0000001060");
    fixture.put(new byte[1], "X-Delete-At", "99999999999999999999");
    assertThat(kept("o").headers().get("X-Delete-At")).isEqualTo("9999999999");
  }

  @Test
  void anObjectForASecondIsGoneASecondLater() {
    Instant nearlyTheNextSecond = Instant.ofEpochSecond(1000, 999_000_000);
    Headers kept = StoredHeaders.ofPut(Headers.of("X-Delete-After", "1"), "o", nearlyTheNextSecond);
    assertThat(kept.get("X-Delete-At")).isEqualTo("0000001001");
    Headers forNoTime = Headers.of("X-Delete-After", "0");
    assertThatThrownBy(() -> StoredHeaders.ofPut(forNoTime, "o", nearlyTheNextSecond))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("X-Delete-After in past");
  }

  @Test
  void oneCopyIsNotEnough() throws Exception {
    fixture.fake.servers.all().forEach(FakeDevice::full);
    fixture.handoffs().getFirst().always(null);

    assertThat(fixture.put(pattern(SMALL)).status()).isEqualTo(503);
  }
}
