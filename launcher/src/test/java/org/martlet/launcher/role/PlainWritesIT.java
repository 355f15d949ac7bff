package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ExclusiveWrites.Answer;
import org.martlet.clusterclient.backend.ExclusiveWrites.Claim;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.NamedTarget;
import org.martlet.clusterclient.backend.ObjectQuery;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.clusterclient.backend.UploadFanout;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.JudgedRemovals;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.PlainWriter.Write;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.MakeCurrent;
import org.martlet.common.protocol.DeviceCommand.Post;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.DeviceCommand.SetRegisters;
import org.martlet.common.protocol.Fence;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.LockableVersion;
import org.martlet.common.protocol.Register;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.Transfer.Checksums;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;

/// Plain writes to real devices, by a proxy whose clock is behind that of earlier writes.
class PlainWritesIT {
  private static final Instant NOW = Instant.now();
  private static final List<Integer> ALL = List.of(0, 1, 2);
  private static final String COLOR = "X-Object-Meta-Color";
  private static final Duration LONG = Duration.ofHours(1);

  private static final Checksums EMPTY = new Checksums("d41d8cd98f00b204e9800998ecf8427e", 0);

  private static final byte[] BYTES = "a body".repeat(20_000).getBytes(StandardCharsets.UTF_8);

  private static final DeviceCommand CLAIM = new DeviceCommand.Claim(Optional.empty(), true, false);

  private static ObjectDevices devices;
  private NamedTarget name;

  private enum How {
    WHOLE,
    STREAMED,
    CLOCKS_FIRST
  }

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    devices = new ObjectDevices(root);
  }

  @AfterAll
  static void stop() {
    devices.close();
  }

  @BeforeEach
  void name(TestInfo test) {
    devices.reset();
    String method = test.getTestMethod().orElseThrow().getName();
    name = new NamedTarget(ObjectPath.object("a", "c", method + test.getDisplayName()));
  }

  @ParameterizedTest
  @EnumSource
  void aPutReplacesTheMetadataOfAnEarlierPost(How how) throws Exception {
    store(ALL, put(Versioning.NEVER, "old").at(ahead(-50)));
    store(List.of(1, 2), new Post(Optional.empty(), Headers.of(COLOR, "red")).at(ahead(50)));

    write(how, Versioning.NEVER, "new");

    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("new");
    assertThat(shown().get(COLOR)).isNull();
  }

  @ParameterizedTest
  @EnumSource(names = {"NEVER", "ON"})
  void anUploadThatOutlastsItsRingIsOnAMajorityOfTheNewPrimaries(Versioning versioning)
      throws Exception {
    assertThat(uploadWhileReplicasAreAdded(versioning)).isEqualTo(201);

    devices.away.add(0);
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("new");
  }

  @Test
  void suchAnUploadFailsIfTheNewPrimariesCannotGetIt() throws Exception {
    devices.away.addAll(List.of(1, 2));

    assertThat(uploadWhileReplicasAreAdded(Versioning.NEVER)).isEqualTo(503);
  }

  private int uploadWhileReplicasAreAdded(Versioning versioning) throws Exception {
    devices.place(0);
    Write write =
        writer(4).begin(name, put(versioning, "new", Transfer.streamed(0)), Optional.empty());
    try (UploadFanout upload = write.upload(new UploadFanout.UploadLimits(1000, LONG))) {
      assertThat(upload.open()).isEmpty();
      devices.move(0, 1, 2);
      devices.settle();
      return upload.finish(CommandCodec.encodeTrailers(EMPTY, new Headers())).status();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNewVersionBecomesCurrentAndLeavesNoOther(How how) throws Exception {
    store(List.of(1, 2), put(Versioning.ON, "old").at(ahead(50)));

    Timestamp at = write(how, Versioning.ON, "new");

    assertThat(shown().get(BackendHeaders.OBJECT_VERSION)).isEqualTo(at.internal());
    assertThat(head(0, BackendHeaders.OBJECT_VERSION, name.unique(ahead(0)).internal()).status())
        .isEqualTo(404);
  }

  @ParameterizedTest
  @EnumSource
  void theVersionNullComesAfterAChoiceAndAfterItsOwnRemoval(How how) throws Exception {
    store(ALL, put(Versioning.ON, "first").at(ahead(-50)));
    store(ALL, put(Versioning.ON, "second").at(ahead(-40)));
    store(ALL, new MakeCurrent(new VersionId(ahead(-50))).at(ahead(50)));
    write(how, Versioning.SUSPENDED, "after the choice");
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("after the choice");

    store(ALL, new DeleteVersion(VersionId.NULL).at(ahead(60)));
    write(how, Versioning.SUSPENDED, "after the removal");
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("after the removal");
  }

  @ParameterizedTest
  @EnumSource
  void aDeletionHidesAllEarlierWrites(Versioning versioning) throws Exception {
    Versioning before = versioning == Versioning.NEVER ? versioning : Versioning.ON;
    store(List.of(0, 2), put(before, "old").at(ahead(50)));

    assertThat(send(new Delete(versioning))).isEqualTo(204);

    assertThat(shown().get("ETag")).isNull();
  }

  @Test
  void aVersionFromTheFutureCanBeOutrankedAndRemoved() throws Exception {
    store(ALL, put(Versioning.ON, "first").at(ahead(-50)));
    store(ALL, put(Versioning.ON, "second").at(ahead(50)));

    assertThat(send(new MakeCurrent(new VersionId(ahead(-50))))).isEqualTo(201);
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("first");
    assertThat(send(new DeleteVersion(new VersionId(ahead(50))))).isEqualTo(204);
  }

  @Test
  void aDeviceTellsALateRequestThatItHasHadItsChange() throws Exception {
    DeviceChange slow = put(Versioning.NEVER, "slow").at(ahead(1)).withTentative(true);
    store(List.of(0), slow);
    devices.away.add(2);
    shown();
    devices.away.clear();
    store(List.of(1, 2), put(Versioning.NEVER, "rival").at(ahead(2)));

    assertThat(offer(1, slow).headers().get(BackendHeaders.HELD)).isEqualTo("true");
    Headers never = offer(2, slow).headers();
    assertThat(never.get(BackendHeaders.HELD)).isNull();
    assertThat(never.get(BackendHeaders.NOT_HELD_FOR)).isNotNull();
    Response other = offer(1, new Delete(Versioning.NEVER).at(ahead(1)).withTentative(true));
    assertThat(other.headers().get(BackendHeaders.HELD)).as("only the clock is the same").isNull();
  }

  @Test
  void aDeviceWithAnEarlierBodyDoesNotCountForTags() throws Exception {
    store(ALL, put(Versioning.NEVER, "old").at(ahead(1)));
    store(List.of(0, 2), put(Versioning.NEVER, "new").at(ahead(2)));
    DeviceCommand tags =
        new SetRegisters(Optional.empty(), ahead(2), Map.of(Register.TAGS, "a=1"), false);
    devices.away.add(2);
    Write write = writer(4).above(ahead(2), name, tags);

    assertThat(write.send(Body::empty).status()).isEqualTo(503);
    shown();
    assertThat(write.send(Body::empty).status()).isEqualTo(202);
    assertThat(shown().get(Register.TAGS.header())).isEqualTo("a=1");
  }

  @ParameterizedTest
  @EnumSource
  void aWriteComesAfterAPromise(How how) throws Exception {
    store(List.of(1, 2), CLAIM.at(ahead(50)));

    assertThat(write(how, Versioning.NEVER, "plain")).isGreaterThan(ahead(50));

    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("plain");
  }

  @ParameterizedTest
  @EnumSource
  void slowWritesComeAfterAConditionalOneThatHasNotSeenThem(Versioning versioning)
      throws Exception {
    Write slow = writer(4).above(Timestamp.ZERO, name, put(versioning, "slow"));
    Write deletion = writer(4).above(Timestamp.ZERO, name, new Delete(versioning));
    createExclusively(versioning, ahead(50));
    if (versioning != Versioning.ON) {
      // A version gets another clock only if every device has refused it.
      devices.away.add(2);
    }

    assertThat(slow.send(Body::empty).status()).isEqualTo(201);
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("slow");
    assertThat(deletion.send(Body::empty).status()).isEqualTo(204);
    assertThat(shown().get("ETag")).isNull();
  }

  @Test
  void anUploadFailsIfAConditionalWriteComesDuringItsBody() throws Exception {
    Put put = put(Versioning.NEVER, "long", Transfer.streamed(0));
    Write write = writer(4).begin(name, put, Optional.empty());
    try (UploadFanout upload = write.upload(new UploadFanout.UploadLimits(1000, LONG))) {
      assertThat(upload.open()).isEmpty();
      createExclusively(Versioning.NEVER, ahead(50));

      assertThat(upload.finish(CommandCodec.encodeTrailers(EMPTY, new Headers())).status())
          .isEqualTo(503);
    }
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("conditional");
  }

  @Test
  void aWriteThatOneTookAndOneRefusedIsCompletedWithoutTheThird() throws Exception {
    Write write = writer(4).above(Timestamp.ZERO, name, put(Versioning.NEVER, "plain"));
    store(List.of(1, 2), CLAIM.at(ahead(50)));
    devices.away.add(2);

    assertThat(write.send(Body::empty).status()).isEqualTo(201);

    assertThat(write.at()).isGreaterThan(ahead(50));
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("plain");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVersionThatOneTookAndOneRefusedIsStoredOnce(boolean isMarker) throws Exception {
    store(ALL, put(Versioning.ON, "old").at(ahead(-50)));
    DeviceCommand command = isMarker ? new Delete(Versioning.ON) : put(Versioning.ON, "plain");
    Write write = writer(4).above(Timestamp.ZERO, name, command);
    store(List.of(1, 2), CLAIM.at(ahead(50)));
    devices.away.add(2);
    assertThat(write.send(Body::empty).status()).isEqualTo(write.done());
    assertThat(textWithout(0)).isEqualTo(isMarker ? null : "plain");
    assertThat(send(new DeleteVersion(new VersionId(write.at())))).isEqualTo(204);
    assertThat(textWithout(2)).isEqualTo("old");
  }

  /// The promise is that of a lock, unless it has a fence.
  @ParameterizedTest
  @CsvSource({"false, 201", "true, 503"})
  void aVersionThatOneTookStaysBehindALaterOneAndFailsIfThatIsFenced(boolean isFenced, int status)
      throws Exception {
    Write write = writer(4).above(Timestamp.ZERO, name, put(Versioning.ON, "plain"));
    Timestamp first = write.at();
    store(List.of(1, 2), CLAIM.at(ahead(50)));
    if (isFenced) {
      store(List.of(1, 2), fence(ahead(50), Timestamp.ZERO));
    }
    store(ALL, put(Versioning.ON, "later").at(ahead(50)));

    assertThat(write.send(Body::empty).status()).isEqualTo(status);

    assertThat(write.at()).isEqualTo(first);
    assertThat(textWithout(0)).isEqualTo("later");
    devices.away.clear();
    assertThat(head(isFenced ? 0 : 1, BackendHeaders.OBJECT_VERSION, first.internal()).status())
        .isEqualTo(200);
  }

  /// The third primary may have shown it to a reader, together with the first.
  @Test
  void aWriteThatMayHaveBeenReadIsNotSentAgainAfterARival() throws Exception {
    Write write = writer(4).above(Timestamp.ZERO, name, put(Versioning.NEVER, "plain"));
    store(List.of(1), CLAIM.at(ahead(50)), claimed(Versioning.NEVER, ahead(50)));
    devices.away.add(2);

    assertThat(write.send(Body::empty).status()).isEqualTo(503);

    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("conditional");
  }

  @ParameterizedTest
  @EnumSource
  void aWriteIsNotReadWhileAConditionalOneMayReplaceItUnseen(Versioning versioning)
      throws Exception {
    store(List.of(2), put(versioning, "plain").at(ahead(-1)));
    FutureTask<Integer> read = new FutureTask<>(() -> statusWithout(0));

    createWithout(2, versioning, read);

    assertThat(read.get()).isEqualTo(503);
    assertThat(textWithout(0)).isEqualTo("conditional");
  }

  /// The proxy of the conditional write dies. It may have reached `d0`.
  @Test
  void aFencedWriteIsReadFromAllPrimariesAndCanBeReplacedByAMajority() throws Exception {
    DeviceChange plain = put(Versioning.NEVER, "plain").at(ahead(-1));
    store(List.of(2), plain);
    assertThatThrownBy(
            () ->
                createWithout(
                    2,
                    Versioning.NEVER,
                    () -> {
                      throw new CancellationException();
                    }))
        .isInstanceOf(CancellationException.class);

    assertThat(statusWithout(0)).isEqualTo(503);
    assertThatThrownBy(() -> createWithout(0, Versioning.NEVER, () -> {}))
        .as("a failed condition would tell of it, too")
        .isInstanceOf(Refusal.class);
    devices.away.clear();
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("plain");

    devices.away.add(0);
    write(How.CLOCKS_FIRST, Versioning.NEVER, "later");
    assertThat(textWithout(0)).isEqualTo("later");
  }

  @Test
  void aFenceIsRefusedAfterALaterClaim() throws Exception {
    store(ALL, CLAIM.at(ahead(2)));

    assertThat(offer(0, fence(ahead(1), Timestamp.ZERO)).status()).isEqualTo(409);
    assertThat(offer(0, fence(ahead(2), Timestamp.ZERO)).status()).isEqualTo(202);
    assertThat(offer(0, fence(ahead(2), Timestamp.ZERO)).status()).as("sent twice").isEqualTo(202);
  }

  @Test
  void aFenceKeepsNoVersionFromBeingChosen() throws Exception {
    store(ALL, put(Versioning.ON, "first").at(ahead(1)), put(Versioning.ON, "second").at(ahead(2)));
    store(ALL, new MakeCurrent(new VersionId(ahead(1))).at(ahead(3)), fence(ahead(4), ahead(1)));
    store(ALL, new MakeCurrent(new VersionId(ahead(2))).at(ahead(5)));

    assertThat(textWithout(0)).isEqualTo("second");
  }

  @Test
  void aFenceEndsWithTheVersionOfItsWrite() throws Exception {
    store(ALL, put(Versioning.ON, "old").at(ahead(1)), fence(ahead(2), Timestamp.ZERO));
    store(
        ALL,
        put(Versioning.ON, "conditional").at(ahead(2)),
        new DeleteVersion(new VersionId(ahead(2))).at(ahead(3)));

    assertThat(textWithout(0)).isEqualTo("old");
  }

  @Test
  void aFenceIsWithdrawnIfNoDeviceTakesItsWrite() throws Exception {
    FutureTask<?> spread =
        new FutureTask<>(
            () -> {
              store(List.of(0, 1), put(Versioning.NEVER, "plain").at(ahead(-1)));
              return null;
            });

    assertThatThrownBy(() -> createWithout(2, Versioning.NEVER, spread))
        .isInstanceOf(IllegalStateException.class);
    assertThat(textWithout(2)).isEqualTo("plain");
  }

  @Test
  void importsNeitherStoreNorMeetFences() throws Exception {
    devices.away.add(2);
    new ExclusiveWriter(
            devices.proxy(Consistency.STRONG),
            new TimestampSource(InstantSource.fixed(NOW)),
            attempt -> {})
        .barrier(name);
    assertThat(claim(ahead(1)).earlierFence()).isEqualTo(Fence.NONE);

    Timestamp copied = ForeignClock.of(ahead(-1).ticks(), 0, 1, false);
    store(List.of(0, 1), fence(ahead(1), Timestamp.ZERO), put(Versioning.NEVER, "copy").at(copied));
    assertThat(textWithout(2)).isEqualTo("copy");
  }

  /// Versions share the promise of their name.
  @Test
  void aServiceDoesNotOutbidItselfOverTheVersionsOfOneName() throws Exception {
    StorageCluster proxy = devices.proxy(Consistency.STRONG);
    var removals = new JudgedRemovals(proxy, proxy, Ticker.systemTicker(), attempt -> {});
    List<Callable<JudgedRemovals.Result>> all = new ArrayList<>();
    for (int i = 1; i <= 32; i++) {
      Timestamp at = new Timestamp(ahead(-i).ticks(), LockableVersion.offset(i, true));
      store(ALL, put(Versioning.ON, "old").at(at));
      DeleteVersion command = new DeleteVersion(new VersionId(at));
      all.add(() -> removals.removeLockable(name, command, command.at(ahead(0))));
    }

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(all).stream().map(Future::resultNow))
          .containsOnly(JudgedRemovals.Result.REMOVED);
    }
  }

  private static DeviceChange fence(Timestamp at, Timestamp seen) {
    return DeviceCommand.Claim.storing(Fence.NONE.next(at, List.of(seen), false)).at(at);
  }

  /// Writes with `If-None-Match: *`. All devices are back when the change is sent.
  private void createWithout(int device, Versioning versioning, Runnable beforeTheChange)
      throws Exception {
    devices.away.clear();
    devices.away.add(device);
    StorageCluster proxy = devices.proxy(Consistency.STRONG);
    new ExclusiveWriter(proxy, new TimestampSource(InstantSource.fixed(NOW)), attempt -> {})
        .run(
            name,
            current -> Optional.ofNullable(current.get("ETag")).map(IllegalStateException::new),
            true,
            claim -> {
              beforeTheChange.run();
              devices.away.clear();
              BackendRequest put = name.request(claim.change(put(versioning, "conditional")));
              return new ExclusiveWriter.Sent<>(true, proxy.exclusiveWrites().change(claim, put));
            });
  }

  private int statusWithout(int device) throws Exception {
    devices.away.clear();
    devices.away.add(device);
    return read().status();
  }

  /// Unlike a fence, a promise must stop no read.
  @Test
  void anAcknowledgedWriteIsReadPastThePromiseOfAPrimaryThatHasMissedIt() throws Exception {
    store(List.of(0, 2), put(Versioning.NEVER, "plain").at(ahead(1)));
    store(List.of(0, 1), CLAIM.at(ahead(2)));

    assertThat(textWithout(0)).isEqualTo("plain");
  }

  @Test
  void aWriteThatHasFailedCanTakeEffectLater() throws Exception {
    write(How.CLOCKS_FIRST, Versioning.NEVER, "old");
    Write write = writer(4).above(ahead(1), name, put(Versioning.NEVER, "failed"));
    devices.away.addAll(List.of(1, 2));
    assertThat(write.send(Body::empty).status()).isEqualTo(503);

    assertThat(textWithout(0)).isEqualTo("old");
    assertThat(textWithout(2)).isEqualTo("failed");
  }

  @Test
  void ofOverlappingWritesTheOneThatEndsLastNeedNotWin() throws Exception {
    Write slow = writer(4).above(Timestamp.ZERO, name, put(Versioning.NEVER, "slow"));
    Write quick = writer(4).above(slow.at(), name, put(Versioning.NEVER, "quick"));

    assertThat(quick.send(Body::empty).status()).isEqualTo(201);
    assertThat(slow.send(Body::empty).isSuccess()).isTrue();

    assertThat(textWithout(0)).isEqualTo("quick");
  }

  private String textWithout(int device) throws Exception {
    devices.away.clear();
    devices.away.add(device);
    return shown().get("X-Object-Meta-Text");
  }

  /// These devices have no replicator.
  @Test
  void aConditionIsJudgedThoughOneOfTwoPrimariesHasMissedTheObject() throws Exception {
    store(List.of(0, 2), put(Versioning.NEVER, "old").at(ahead(-50)));
    devices.away.add(2);
    var exists = new IllegalStateException("it exists");
    var writer =
        new ExclusiveWriter(
            devices.proxy(Consistency.STRONG),
            new TimestampSource(InstantSource.fixed(NOW)),
            attempt -> {});

    assertThatThrownBy(() -> writer.run(name, current -> Optional.of(exists), true, claim -> null))
        .isSameAs(exists);
  }

  @ParameterizedTest
  @CsvSource({"NEVER, false", "ON, false", "SUSPENDED, false", "NEVER, true", "ON, true"})
  void anUploadThatOnlyOnePrimaryHasTakenIsCompletedFromIt(
      Versioning versioning, boolean isConditional) throws Exception {
    assertThat(uploadToOnePrimary(versioning, isConditional, () -> null)).isEqualTo(201);

    devices.away.add(0);
    devices.away.remove(1);
    assertThat(head(2).headers().get("ETag")).isEqualTo(Md5.hex(BYTES));
    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("long");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void suchAnUploadIsNotCompletedPastAPromise(boolean isConditional) throws Exception {
    Callable<?> rival = () -> offer(2, CLAIM.at(ahead(50)));

    assertThat(uploadToOnePrimary(Versioning.NEVER, isConditional, rival)).isEqualTo(503);

    assertThat(head(2).status()).isEqualTo(404);
  }

  /// The third primary misses the beginning, and the second fails at the end.
  private int uploadToOnePrimary(Versioning versioning, boolean isConditional, Callable<?> atTheEnd)
      throws Exception {
    devices.away.addAll(List.of(2, 3));
    Put put = put(versioning, "long", Transfer.streamed(BYTES.length));
    var limits = new UploadFanout.UploadLimits(1000, LONG);
    Claim claim = isConditional ? claim(ahead(0)) : null;
    try (UploadFanout upload =
        isConditional
            ? devices
                .proxy(Consistency.STRONG)
                .exclusiveWrites()
                .upload(claim, name.request(claim.change(put)), limits)
            : writer(4).begin(name, put, Optional.empty()).upload(limits)) {
      devices.failsAtTheEnd.add(1);
      assertThat(upload.open()).isEmpty();
      upload.write(Chunk.of(BYTES));
      devices.away.add(1);
      devices.away.remove(2);
      atTheEnd.call();
      var crc = new CRC32C();
      crc.update(BYTES);
      var sums = new Checksums(Md5.hex(BYTES), (int) crc.getValue());
      return upload.finish(CommandCodec.encodeTrailers(sums, new Headers())).status();
    }
  }

  @Test
  void aClaimTellsAPlainWriteFromAConditionalOne() throws Exception {
    createExclusively(Versioning.NEVER, ahead(10));
    assertThat(claim(ahead(20)).showsPlainWriteAfter(ahead(0))).isFalse();

    store(ALL, put(Versioning.NEVER, "plain").at(ahead(30)));
    Claim claim = claim(ahead(40));
    assertThat(claim.showsPlainWriteAfter(ahead(0))).isTrue();
    assertThat(claim.showsPlainWriteAfter(ahead(30))).isFalse();
  }

  /// Without `d0`, the old ring has a majority only with the device that is leaving.
  @ParameterizedTest
  @EnumSource
  void aRingChangeNeedsTheMajoritiesOfBothRings(How how) throws Exception {
    devices.move(0, 1, 3);
    devices.away.add(0);

    write(how, Versioning.NEVER, "body");

    assertThat(head(2).status()).isEqualTo(200);
    devices.away.add(2);
    assertThatThrownBy(() -> send(new Delete(Versioning.NEVER))).isInstanceOf(Refusal.class);
  }

  /// The new primary answers before the object arrives, and the former one after it has gone.
  @ParameterizedTest
  @EnumSource
  void aHandoverBetweenTwoAnswersHidesNoClock(How how) throws Exception {
    devices.place(0);
    devices.move(3);
    DeviceChange moved = put(Versioning.NEVER, "old").at(ahead(50));
    devices.afterAnswer.put(3, () -> offer(3, moved));

    write(how, Versioning.NEVER, "new");

    assertThat(shown().get("X-Object-Meta-Text")).isEqualTo("new");
  }

  private Claim claim(Timestamp at) throws Exception {
    StorageCluster proxy = devices.proxy(Consistency.STRONG);
    Answer answer =
        proxy.exclusiveWrites().claim(proxy.place(name.path(), 0), name.request(CLAIM.at(at)), at);
    return ((Answer.Promised) answer).claim();
  }

  private void createExclusively(Versioning versioning, Timestamp at) throws Exception {
    store(ALL, CLAIM.at(at), claimed(versioning, at));
  }

  private static DeviceChange claimed(Versioning versioning, Timestamp at) {
    return put(versioning, "conditional").at(at).withClaimed(List.of(Timestamp.ZERO));
  }

  private static Timestamp ahead(int seconds) {
    return Timestamp.of(NOW.plusSeconds(seconds));
  }

  /// The body is always empty; a field of the metadata tells the writes apart.
  private static Put put(Versioning versioning, String text) {
    return put(versioning, text, Transfer.known(EMPTY));
  }

  private static Put put(Versioning versioning, String text, Transfer transfer) {
    Headers attributes = Headers.of("Content-Type", "text/plain", "X-Object-Meta-Text", text);
    return new Put(versioning, Optional.empty(), attributes, Map.of(), transfer);
  }

  private static PlainWriter writer(int rounds) {
    return new PlainWriter(
        devices.proxy(Consistency.STRONG), new TimestampSource(InstantSource.fixed(NOW)), rounds);
  }

  private Timestamp write(How how, Versioning versioning, String text) throws Exception {
    PlainWriter writer = writer(how == How.CLOCKS_FIRST ? 1 : 4);
    if (how != How.STREAMED) {
      Write write = writer.begin(name, put(versioning, text), Optional.empty());
      assertThat(write.send(Body::empty).status()).isEqualTo(201);
      return write.at();
    }
    Write write = writer.begin(name, put(versioning, text, Transfer.streamed(0)), Optional.empty());
    try (UploadFanout upload = write.upload(new UploadFanout.UploadLimits(1000, LONG))) {
      assertThat(upload.open()).isEmpty();
      assertThat(upload.finish(CommandCodec.encodeTrailers(EMPTY, new Headers())).status())
          .isEqualTo(201);
    }
    return write.at();
  }

  private int send(DeviceCommand command) throws Exception {
    return writer(4).begin(name, command, Optional.empty()).send(Body::empty).status();
  }

  private void store(List<Integer> on, DeviceChange... changes) throws Exception {
    for (DeviceChange change : changes) {
      for (int device : on) {
        assertThat(offer(device, change).status()).isIn(201, 202, 204, 404);
      }
    }
  }

  private Response offer(int device, DeviceChange change) throws Exception {
    return ask(device, name.request(change));
  }

  private Response head(int device, String... headers) throws Exception {
    return ask(device, BackendRequest.read(false, Headers.of(headers), name.path(), 0, "tx"));
  }

  private static Response ask(int device, BackendRequest request) throws Exception {
    Response response =
        devices
            .proxy(Consistency.STRONG)
            .client()
            .send(devices.node(device), 0, request)
            .response()
            .get();
    UnwantedBody.discard(response.body());
    return response;
  }

  private Headers shown() throws Exception {
    BackendAnswer answer = read();
    assertThat(answer.status()).isIn(200, 404);
    return answer.headers();
  }

  private BackendAnswer read() throws Exception {
    StorageCluster proxy = devices.proxy(Consistency.STRONG);
    BackendRequest request = BackendRequest.read(false, new Headers(), name.path(), 0, "tx");
    ObjectQuery query =
        new ObjectQuery(proxy.place(name.path(), 0), 0, request, new Hedging(LONG, LONG));
    BackendAnswer answer = proxy.agreedReads().read(query, false).orElseThrow();
    answer.discard();
    return answer;
  }
}
