package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FakeDevice.Trick;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.PlainWriter.Write;
import org.martlet.clusterclient.object.Target;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Transfer.Checksums;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;

/// When a write asks for the clocks first, and how long it waits for whom.
@Timeout(20)
class PlainWriterTest {
  private static final Target OBJECT = new NamedTarget(ObjectPath.object("a", "c", "o"));
  private static final Checksums EMPTY = new Checksums(FakeDevice.md5(new byte[0]), 0);
  private static final Duration MOST = Duration.ofMillis(500);
  private static final long FUTURE = 2000 * Timestamp.TICKS_PER_SECOND;

  private final FakeCluster fake = FakeCluster.simulated(MOST);
  private final List<FakeDevice> primaries = fake.primaries("a", "c", "o");
  private final FakeDevice first = primaries.get(0);
  private final FakeDevice second = primaries.get(1);
  private final FakeDevice third = primaries.get(2);
  private final PlainWriter writer =
      new PlainWriter(fake.cluster, new TimestampSource(fake.clock()), 4);

  @Test
  void aHealthyWriteIsOneRequestToEachPrimaryWithThePresentTime() throws Exception {
    assertThat(put(false)).isEqualTo(201);

    assertThat(primaries).allSatisfy(one -> assertThat(one.methods()).containsExactly("PUT"));
    assertThat(first.kept("/a/c/o").orElseThrow().clock())
        .isEqualTo(Timestamp.of(fake.clock().instant()));
  }

  @Test
  void onceAPrimaryIsKnownToBeAwayALaterClockOnAnotherIsNoObstacle() throws Exception {
    third.dead();
    second.keep("/a/c/o", FUTURE, "the first primary has missed it");
    assertThat(put(false)).as("the third may have had it").isEqualTo(503);

    assertThat(put(false)).isEqualTo(201);

    assertThat(first.methods()).containsExactly("PUT", "HEAD", "PUT");
    assertThat(second.kept("/a/c/o").orElseThrow().body()).isEmpty();
  }

  @Test
  void asksFirstWhileAPrimaryHasNoVote() throws Exception {
    Headers filling = new Headers();
    Standing.FILLING.write(filling);
    third.once(new Trick.Answer(201, filling));

    put(false);
    put(false);
    put(false);

    assertThat(first.methods()).containsExactly("PUT", "HEAD", "PUT", "PUT");
  }

  @Test
  void asksFirstForANameThatHasHadAConflict() throws Exception {
    second.keep("/a/c/o", FUTURE, "a rival");
    assertThat(put(false)).isEqualTo(201);
    third.dead();

    assertThat(put(false)).isEqualTo(201);

    assertThat(first.kept("/a/c/o").orElseThrow().clock().ticks()).isGreaterThan(FUTURE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPausedPrimaryCostsOneShortGraceAndFewConnections(boolean streamed) throws Exception {
    third.always(new Trick.Hang());

    for (int i = 0; i < 50; i++) {
      assertThat(put(streamed)).isEqualTo(201);
    }

    assertThat(fake.waits.elapsed()).isEqualTo(MOST.dividedBy(16));
    assertThat(third.requests()).hasSize(33);
    assertThat(fake.handoffs("a", "c", "o").getFirst().kept("/a/c/o")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlowPrimaryThatIsNeededIsAwaitedThoughHandoffsAnswer(boolean streamed) throws Exception {
    third.dead();
    second.always(new Trick.Delay(fake.waits.after(Duration.ofMinutes(6))));

    assertThat(put(streamed)).isEqualTo(201);

    assertThat(second.kept("/a/c/o")).isPresent();
    assertThat(fake.cluster.withoutMajority().count(WithoutMajority.Work.WRITE, true)).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteWithoutAMajorityIsCounted(boolean streamed) throws Exception {
    second.dead();
    third.dead();

    assertThat(put(streamed)).isEqualTo(201);
    assertThat(put(streamed)).isEqualTo(201);

    assertThat(fake.cluster.withoutMajority().count(WithoutMajority.Work.WRITE, true)).isEqualTo(2);
  }

  private int put(boolean streamed) throws Exception {
    Put put =
        new Put(
            Versioning.NEVER,
            Optional.empty(),
            Headers.of("Content-Type", "text/plain"),
            Map.of(),
            streamed ? Transfer.streamed(0) : Transfer.known(EMPTY));
    Write write = writer.begin(OBJECT, put, Optional.empty());
    BackendAnswer answer;
    if (streamed) {
      try (UploadFanout upload =
          write.upload(new UploadFanout.UploadLimits(1000, Duration.ofSeconds(3)))) {
        assertThat(upload.open()).isEmpty();
        answer = upload.finish(CommandCodec.encodeTrailers(EMPTY, new Headers()));
      }
    } else {
      answer = write.send(Body::empty);
    }
    fake.servers.awaitIdle();
    return answer.status();
  }
}
