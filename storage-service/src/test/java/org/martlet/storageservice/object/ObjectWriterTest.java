package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FakeCluster;
import org.martlet.clusterclient.backend.FakeDevice;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.object.Backoff;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.digest.Md5Groups;

class ObjectWriterTest {
  private static final String COLOR = "X-Object-Meta-Color";
  private static final Post BLUE = new Post(Optional.empty(), Headers.of(COLOR, "blue"));
  private static final String LATE = "X-Object-Sysmeta-Late";

  private final FakeCluster fake = new FakeCluster();
  private final TimestampSource timestamps = new TimestampSource(this::now);
  private final SharedMemory heap = new SharedMemory(1 << 30);
  private final ObjectReader reader =
      new ObjectReader(fake.cluster, new Hedging(Duration.ofMinutes(1), Duration.ofMinutes(1)));
  private final ObjectWriter writer =
      new ObjectWriter(
          fake.cluster,
          reader,
          new ExclusiveWriter(fake.cluster, timestamps, new Backoff()),
          timestamps,
          ObjectConfig.defaults());
  private final ObjectTarget target =
      new ObjectTarget(ObjectPath.object("a", "c", "o"), 0, "tx", false, Versioning.NEVER);

  private volatile long freeAtLastTimestamp;

  private Instant now() {
    freeAtLastTimestamp = heap.left();
    return fake.clock().instant();
  }

  private static Objects.NewObject object(boolean creationOnly, Supplier<Headers> later) {
    Headers attributes = Headers.of("Content-Type", "text/plain", LATE, "early");
    return new Objects.NewObject(attributes, Optional.empty(), later)
        .onlyIf(Optional.of(WriteCondition.ABSENT).filter(absent -> creationOnly));
  }

  /// Known before the devices are asked, or only when they have the body.
  @ParameterizedTest
  @ValueSource(ints = {0, 1000, 300_000})
  void storesWhatIsKnownOnlyAfterTheBodyOnEveryDevice(int size) throws Exception {
    fake.primaries("a", "c", "o").forEach(FakeDevice::keepPromises);
    for (boolean creationOnly : new boolean[] {true, false}) {
      boolean[] ended = new boolean[1];
      Body body = Bodies.sliced(new byte[size], () -> ended[0] = true);
      Supplier<Headers> later = () -> Headers.of(LATE, ended[0] ? "read" : "asked too early");

      put(object(creationOnly, later), body);

      assertThat(fake.primaries("a", "c", "o"))
          .allSatisfy(
              device ->
                  assertThat(device.kept("/a/c/o").orElseThrow().headers().all(LATE))
                      .containsExactly("read"));
    }
  }

  @Test
  void aConditionalWriteThatIsStreamedTakesNoMemoryForItsLength() {
    Objects.NewObject wanted =
        object(false, Headers::new).onlyIf(Optional.of(WriteCondition.ABSENT));
    // These devices promise nothing, so the write ends after its claims.
    assertThatThrownBy(() -> put(wanted, Body.of(new byte[5 << 20]))).isInstanceOf(Failure.class);
    assertThat(freeAtLastTimestamp).isEqualTo(heap.left());
  }

  @Test
  void aPostIsSentAgainWithTheSameClockIfAPrimaryThatIsNeededLackedTheBody() throws Exception {
    List<FakeDevice> primaries = fake.primaries("a", "c", "o");
    ObjectHead seen = keepFromTheFuture(primaries);
    primaries.get(1).once(new FakeDevice.Trick.Answer(404, new Headers()));
    primaries.get(2).dead();

    writer.post(target, BLUE, Optional.of(seen));

    assertThat(primaries.get(1).kept("/a/c/o").orElseThrow().headers().get(COLOR))
        .isEqualTo("blue");
    assertThat(primaries.get(1).requests())
        .filteredOn(request -> request.method().equals("POST"))
        .extracting(request -> Timestamp.parse(request.headers().get("X-Timestamp")))
        .hasSize(2)
        .allMatch(clock -> clock.isAfter(seen.stored()))
        .satisfies(clocks -> assertThat(clocks.getFirst()).isEqualTo(clocks.getLast()));
  }

  @Test
  void aPostThatADeletionOvertakesHalfWayCameBeforeIt() throws Exception {
    List<FakeDevice> primaries = fake.primaries("a", "c", "o");
    ObjectHead seen = keepFromTheFuture(primaries);
    Headers deleted =
        Headers.of(
            BackendHeaders.DATA_TIMESTAMP,
            "3000.00000",
            BackendHeaders.STORED_TIMESTAMP,
            "3000.00000");
    primaries.forEach(device -> device.always(new FakeDevice.Trick.Answer(404, deleted)));
    primaries.getFirst().once(new FakeDevice.Trick.Answer(202, new Headers()));

    assertThatNoException().isThrownBy(() -> writer.post(target, BLUE, Optional.of(seen)));
  }

  @Test
  void aPostThatARuleOvertakesHalfWayFails() throws Exception {
    List<FakeDevice> primaries = fake.primaries("a", "c", "o");
    ObjectHead seen = keepFromTheFuture(primaries);
    String midnight = "86400.00000";
    Headers deleted =
        Headers.of(
            BackendHeaders.DATA_TIMESTAMP, midnight, BackendHeaders.STORED_TIMESTAMP, midnight);
    primaries.forEach(device -> device.always(new FakeDevice.Trick.Answer(404, deleted)));
    primaries.getFirst().once(new FakeDevice.Trick.Answer(202, new Headers()));

    assertThatThrownBy(() -> writer.post(target, BLUE, Optional.of(seen)))
        .isInstanceOf(Failure.class);
  }

  private void put(Objects.NewObject object, Body body) throws InterruptedException {
    try (var content = new Intake(ByteSize.ofMiB(8), Md5Groups.onOwnThreads()).open(body)) {
      new ReplicatedStore(reader, writer, ObjectConfig.defaults(), heap)
          .put(target, object, content);
    }
  }

  private static ObjectHead keepFromTheFuture(List<FakeDevice> devices) {
    Timestamp at = Timestamp.parse("2000.00000");
    devices.forEach(device -> device.keep("/a/c/o", at.ticks(), "body"));
    return ObjectHead.of(
        200,
        Headers.of(
            BackendHeaders.STORED_TIMESTAMP,
            at.internal(),
            BackendHeaders.DATA_TIMESTAMP,
            at.internal()));
  }

  @Test
  void storesNothingOfABodyThatFailsAtItsEnd() {
    int[] pieces = new int[1];
    Body body =
        Bodies.pulling(
            300_000,
            () ->
                pieces[0]++ < 3
                    ? CompletableFuture.completedFuture(
                        org.martlet.common.http.Chunk.of(new byte[100_000]))
                    : CompletableFuture.failedFuture(
                        new HttpFault(HttpFault.Kind.PROTOCOL, "wrong")),
            () -> {});
    Supplier<Headers> never =
        () -> {
          throw new IllegalStateException("asked before the end");
        };

    assertThatThrownBy(() -> put(object(false, never), body))
        .isInstanceOfSatisfying(
            Failure.class, e -> assertThat(e.kind()).isEqualTo(Failure.Kind.INVALID));

    assertThat(fake.servers.all()).allMatch(device -> isEmpty(device));
  }

  private static boolean isEmpty(FakeDevice device) {
    return device.kept("/a/c/o").isEmpty();
  }
}
