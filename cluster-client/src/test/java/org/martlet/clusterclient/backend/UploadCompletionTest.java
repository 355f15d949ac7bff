package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.FakeDevice.Trick;
import org.martlet.clusterclient.object.Claimant;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.PlainWriter.Write;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;

/// An upload has left a slow primary behind, and then loses a second one.
@Timeout(20)
class UploadCompletionTest {
  private static final String PATH = "/a/c/o";
  private static final int QUEUE = 1000;
  private static final int PIECE = 100;
  private static final NamedTarget TARGET = new NamedTarget(ObjectPath.object("a", "c", "o"));
  private static final UploadFanout.UploadLimits LIMITS =
      new UploadFanout.UploadLimits(QUEUE, Duration.ofSeconds(3));
  private static final byte[] BODY = new byte[10 * QUEUE];

  private final FakeCluster fake = FakeCluster.simulated(Duration.ofMillis(500));
  private final List<FakeDevice> primaries = fake.primaries("a", "c", "o");
  private final FakeDevice sound = primaries.get(0);
  private final FakeDevice slow = primaries.get(1);
  private final FakeDevice dying = primaries.get(2);
  private final CompletableFuture<Void> killed = new CompletableFuture<>();
  private Write write;
  private ExclusiveWrites.Claim claim;
  private int sent;

  UploadCompletionTest() {
    new SplittableRandom(1).nextBytes(BODY);
    fake.handoffs("a", "c", "o").forEach(FakeDevice::dead);
    primaries.forEach(FakeDevice::keepPromises);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSlowOneGetsTheBodyFromTheSoundOneBeforeTheResponse(boolean hangs) throws Exception {
    assertThat(upload(hangs ? () -> {} : this::kill)).isEqualTo(201);

    assertThat(List.of(sound, slow))
        .allSatisfy(
            device -> {
              assertThat(device.kept(PATH).orElseThrow().body()).isEqualTo(BODY);
              assertThat(device.kept(PATH).orElseThrow().clock()).isEqualTo(write.at());
            });
    assertThat(fake.cluster.withoutMajority().count(WithoutMajority.Work.WRITE, true)).isZero();
  }

  @Test
  void withoutASecondDeviceItEndsEarlyAndStoresNothing() throws Exception {
    slow.dead();

    assertThat(upload(this::kill)).isEqualTo(503);

    assertThat(sent).isLessThan(BODY.length);
    assertThat(sound.kept(PATH)).isEmpty();
  }

  @Test
  void aBodyThatIsReadBackWronglyIsNotAcknowledged() throws Exception {
    assertThat(
            upload(
                () -> {
                  sound.always(new Trick.FlipBit());
                  kill();
                }))
        .isEqualTo(503);

    assertThat(slow.kept(PATH)).isEmpty();
  }

  @Test
  void aLaterWriteOnAMajorityMakesTheBodyNeedless() throws Exception {
    assertThat(
            upload(
                () -> {
                  sound.keep(PATH, write.at().ticks() + 1, "rival");
                  slow.keep(PATH, write.at().ticks() + 1, "rival");
                  kill();
                }))
        .isEqualTo(201);

    assertThat(sound.methods()).doesNotContain("GET");
  }

  @Test
  void aLaterWriteOnOneDeviceDoesNot() throws Exception {
    assertThat(
            upload(
                () -> {
                  sound.keep(PATH, write.at().ticks() + 1, "rival");
                  kill();
                }))
        .isEqualTo(503);

    assertThat(slow.kept(PATH)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"NEVER, true", "NEVER, false", "ON, true", "ON, false"})
  void aConditionalUploadIsCompletedAlsoOnAPrimaryThatHasMissedItsClaim(
      Versioning versioning, boolean hasPromised) throws Exception {
    primaries.forEach(device -> device.keep(PATH, 2, "seen"));
    if (!hasPromised) {
      slow.once(new Trick.Fail(HttpFault.Kind.CONNECT));
    }

    assertThat(conditional(versioning, this::kill)).isEqualTo(201);

    assertThat(slow.kept(PATH).orElseThrow().body()).isEqualTo(BODY);
  }

  @Test
  void withoutVersionsThatPrimaryMayAlsoHaveMissedTheObject() throws Exception {
    primaries.forEach(device -> device.keep(PATH, device.equals(slow) ? 1 : 2, "earlier"));
    slow.once(new Trick.Fail(HttpFault.Kind.CONNECT));

    assertThat(conditional(Versioning.NEVER, this::kill)).isEqualTo(201);
  }

  /// The two that it loses remove the version that it has seen. Replication may hide that.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConditionalUploadFailsIfItsVersionWasRemovedMeanwhile(boolean isReplicated)
      throws Exception {
    primaries.forEach(device -> device.keep(PATH, 2, "seen"));
    Runnable removal =
        () -> {
          List.of(slow, dying).forEach(device -> device.keep(PATH, 1, "older"));
          if (isReplicated) {
            slow.everything().put(PATH, new FakeDevice.Kept(claim.at(), BODY, new Headers()));
          }
          kill();
        };

    assertThat(conditional(Versioning.ON, removal)).isEqualTo(503);
  }

  private void kill() {
    killed.completeExceptionally(new IOException("killed"));
  }

  /// @param inMidBody happens when the slow primary can no longer join
  private int upload(Runnable inMidBody) throws Exception {
    write =
        new PlainWriter(fake.cluster, new TimestampSource(fake.clock()), 4)
            .begin(TARGET, put(Versioning.NEVER), Optional.empty());
    return send(write.upload(LIMITS), inMidBody);
  }

  private int conditional(Versioning versioning, Runnable inMidBody) throws Exception {
    ExclusiveWrites writes = fake.cluster.exclusiveWrites();
    claim =
        new Claimant(writes, new TimestampSource(fake.clock()), TARGET)
            .claim(fake.cluster.place(TARGET.path(), TARGET.policy()))
            .orElseThrow();
    fake.servers.awaitIdle();
    return send(
        writes.upload(claim, TARGET.request(claim.change(put(versioning))), LIMITS), inMidBody);
  }

  private static Put put(Versioning versioning) {
    return new Put(
        versioning,
        Optional.empty(),
        Headers.of("Content-Type", "text/plain"),
        Map.of(),
        Transfer.streamed(BODY.length));
  }

  private int send(UploadFanout upload, Runnable inMidBody) throws Exception {
    slow.once(new Trick.Hang());
    dying.once(new Trick.Stall(5 * QUEUE, killed));
    dying.dead();
    try (upload) {
      assertThat(upload.open()).isEmpty();
      for (boolean goesOn = true; goesOn && sent < BODY.length; sent += PIECE) {
        if (sent == 3 * QUEUE) {
          inMidBody.run();
        }
        goesOn = upload.write(Chunk.of(Arrays.copyOfRange(BODY, sent, sent + PIECE)));
        fake.servers.awaitIdle();
      }
      Headers trailers =
          Headers.of(
              BackendHeaders.ETAG,
              FakeDevice.md5(BODY),
              BackendHeaders.CRC32C,
              FakeDevice.crc(BODY));
      return upload.finish(trailers).status();
    }
  }
}
