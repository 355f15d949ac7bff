package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.Hedging;
import org.martlet.clusterclient.backend.NamedTarget;
import org.martlet.clusterclient.backend.ObjectQuery;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.PlainWriter.Write;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceChange;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.DeviceCommand.Delete;
import org.martlet.common.protocol.DeviceCommand.DeleteVersion;
import org.martlet.common.protocol.DeviceCommand.Put;
import org.martlet.common.protocol.Fence;
import org.martlet.common.protocol.Transfer;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.runtime.TimestampSource;

/// Conditional writes overlap other writes on real devices. No write may become two versions, and
/// no client may read a write that a conditional one replaces unseen.
class ConditionalRacesIT {
  private static final Instant NOW = Instant.now();
  private static final List<Integer> ALL = List.of(0, 1, 2);
  private static final String TEXT = "X-Object-Meta-Text";
  private static final Duration LONG = Duration.ofHours(1);
  private static final DeviceCommand CLAIM = new DeviceCommand.Claim(Optional.empty(), true, false);

  private static ObjectDevices devices;
  private NamedTarget name;

  /// The clocks with which conditional writes were sent.
  private final List<Timestamp> sent = new ArrayList<>();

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
    name = new NamedTarget(ObjectPath.object("a", "c", method + test.getDisplayName()), true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConditionalVersionThatARivalKeepsFromAMajorityIsStoredOnce(boolean isMarker)
      throws Exception {
    store(ALL, version("old").at(ahead(-50)));

    Timestamp id =
        writeExclusively(
            isMarker ? new Delete(Versioning.ON) : version("mine"),
            at -> store(List.of(1, 2), CLAIM.at(ahead(50))));

    assertThat(storedOf(sent)).containsExactly(id);
    assertThat(readWithout(0).headers().get(TEXT)).isEqualTo(isMarker ? null : "mine");
  }

  @Test
  void aConditionalVersionThatASilentPrimaryMayHaveGetsNoSecondId() {
    Consumer<Timestamp> onlyTheThirdTakesIt =
        at -> {
          store(List.of(2), version("mine").at(at));
          store(List.of(0, 1), CLAIM.at(ahead(50)));
          devices.away.add(2);
        };

    assertThatThrownBy(() -> writeExclusively(version("mine"), onlyTheThirdTakesIt))
        .isInstanceOf(Refusal.class);
    assertThat(storedOf(sent)).hasSize(1);
  }

  @Test
  void aConditionalVersionThatIsNowhereIsSentAgain() throws Exception {
    Timestamp id = writeExclusively(version("mine"), at -> devices.failsAtTheEnd.addAll(ALL));

    assertThat(sent).hasSize(2);
    assertThat(storedOf(sent)).containsExactly(id);
  }

  /// The rival has missed `d0`, and its version is on the primary that is silent now.
  @Test
  void aConditionalVersionIsNotCompletedBehindARivalThatHasNotSeenIt() {
    Consumer<Timestamp> rival =
        at -> {
          store(List.of(1, 2), CLAIM.at(ahead(50)), fence(ahead(50), Timestamp.ZERO));
          store(List.of(2), version("rival").at(ahead(50)));
          devices.away.add(2);
        };

    assertThatThrownBy(() -> writeExclusively(version("mine"), rival)).isInstanceOf(Refusal.class);
    assertThat(storedOf(sent)).hasSize(1);
  }

  @Test
  void aPlainVersionThatAHandoffHasGetsNoSecondId() throws Exception {
    Write write = plainVersion();
    Timestamp first = write.at();
    store(ALL, CLAIM.at(ahead(50)));
    devices.away.add(2);

    assertThat(write.send(Body::empty).status()).isEqualTo(503);
    assertThat(write.at()).isEqualTo(first);
  }

  /// The silent primary has the conditional write.
  @Test
  void aPlainVersionThatAFenceExcludesGetsNoSecondId() throws Exception {
    Write write = plainVersion();
    Timestamp first = write.at();
    store(List.of(1, 2), CLAIM.at(ahead(50)), fence(ahead(50), Timestamp.ZERO));
    store(List.of(2), version("conditional").at(ahead(50)));
    devices.away.addAll(List.of(2, 3));

    assertThat(write.send(Body::empty).status()).isEqualTo(503);
    assertThat(storedOf(List.of(first, write.at()))).containsExactly(first);
    assertThat(readWithout(0).headers().get(TEXT)).isEqualTo("conditional");
  }

  @Test
  void aPlainVersionThatAllPrimariesRefuseIsSentAgain() throws Exception {
    Write write = plainVersion();
    Timestamp first = write.at();
    store(ALL, CLAIM.at(ahead(50)));

    assertThat(write.send(Body::empty).status()).isEqualTo(201);
    assertThat(storedOf(List.of(first, write.at()))).containsExactly(write.at());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSingleReplicaTakesAVersionOnceWhoseProxyIsBehind(boolean isPromise) throws Exception {
    devices.place(0);
    store(List.of(0), (isPromise ? CLAIM : version("old")).at(ahead(50)));

    Write write = beginVersion(Consistency.STRONG);

    assertThat(write.send(Body::empty).status()).isEqualTo(201);
    assertThat(storedOf(List.of(name.unique(ahead(0)), write.at()))).containsExactly(write.at());
    assertThat(write.at()).isGreaterThan(ahead(50));
  }

  /// This is a limit of `available`: see ADR 96.
  @Test
  void withoutAMajorityAVersionCanStayOnAHandoffUnderItsFirstId() throws Exception {
    store(List.of(0), version("old").at(ahead(50)));
    devices.away.addAll(List.of(1, 2));
    Write write = beginVersion(Consistency.AVAILABLE);
    Timestamp first = write.at();

    assertThat(write.send(Body::empty).status()).isEqualTo(201);
    assertThat(storedOf(List.of(first, write.at()))).hasSize(2);
  }

  private Write beginVersion(Consistency consistency) throws Exception {
    return new PlainWriter(devices.proxy(consistency), clock(), 4)
        .begin(name, version("plain"), Optional.empty());
  }

  /// Two conditional writes have passed it by the time that the other primaries get it.
  @Test
  void aPlainVersionStaysBehindConditionalOnesThatHaveHeardItsPrimary() throws Exception {
    Write write = plainVersion();
    Timestamp first = write.at();
    store(ALL, CLAIM.at(ahead(-1)));
    devices.afterAnswer.put(
        0,
        () -> {
          writeExclusively(version("first"), at -> {});
          return writeExclusively(version("second"), at -> {});
        });
    store(List.of(1, 2), CLAIM.at(ahead(50)));

    assertThat(write.send(Body::empty).status()).isEqualTo(201);
    assertThat(write.at()).isEqualTo(first);
    assertThat(readWithout(0).headers().get(TEXT)).isEqualTo("second");
  }

  /// The claim hears all primaries. Its change may be on `d0` when a handoff delivers the write.
  @ParameterizedTest
  @EnumSource
  void aFailedWriteFromAHandoffIsNotReadWhileAConditionalOneMayReplaceIt(Versioning versioning)
      throws Exception {
    interruptAfterTheClaim(versioning);
    store(List.of(1, 2), put(versioning, "failed").at(ahead(-1)));

    assertThat(readWithout(0).status()).isEqualTo(503);
  }

  @Test
  void theRemovalOfTheVersionNullDoesNotUncoverSuchAWrite() throws Exception {
    store(ALL, put(Versioning.NEVER, "null").at(ahead(-50)), version("old").at(ahead(-40)));
    interruptAfterTheClaim(Versioning.ON);
    store(ALL, new DeleteVersion(VersionId.NULL).at(ahead(1)));
    store(List.of(1, 2), version("failed").at(ahead(-1)));

    assertThat(readWithout(0).status()).isEqualTo(503);
  }

  /// `d2` shows the failed write before both conditional ones, and `d1` between them.
  @Test
  void aReadThatSpansTwoConditionalWritesDoesNotReturnWhatTheFirstHasReplacedUnseen()
      throws Exception {
    DeviceChange failed = version("failed").at(ahead(2));
    store(ALL, version("old").at(ahead(1)));
    store(List.of(2), failed);
    store(List.of(0, 1), fence(ahead(3), ahead(1)));
    devices.afterAnswer.put(
        2,
        () -> {
          store(List.of(2), version("first").at(ahead(3)));
          store(List.of(1, 2), fence(ahead(4), ahead(3)));
          store(List.of(1), failed);
          return true;
        });

    assertThat(readWithout(0).headers().get(TEXT)).isEqualTo("first");
  }

  @ParameterizedTest
  @EnumSource(names = {"ON", "SUSPENDED"})
  void aFenceHidesNoOlderVersionThatARemovalHasUncovered(Versioning versioning) throws Exception {
    store(ALL, version("older").at(ahead(-50)), put(versioning, "seen").at(ahead(-40)));
    interruptAfterTheClaim(versioning);
    VersionId seen = versioning == Versioning.ON ? new VersionId(ahead(-40)) : VersionId.NULL;
    store(ALL, new DeleteVersion(seen).at(ahead(1)));

    assertThat(readWithout(0).headers().get(TEXT)).isEqualTo("older");
  }

  private void interruptAfterTheClaim(Versioning versioning) {
    Consumer<Timestamp> dies =
        at -> {
          throw new CancellationException();
        };
    assertThatThrownBy(() -> writeExclusively(put(versioning, "conditional"), dies))
        .isInstanceOf(CancellationException.class);
  }

  /// @param beforeTheChange gets the clock of the first attempt, just before that is sent
  /// @return the id that the client is told
  private Timestamp writeExclusively(DeviceCommand command, Consumer<Timestamp> beforeTheChange)
      throws Exception {
    StorageCluster proxy = devices.proxy(Consistency.STRONG);
    return new ExclusiveWriter(proxy, clock(), attempt -> {})
        .run(
            name,
            current -> Optional.empty(),
            true,
            claim -> {
              if (sent.isEmpty()) {
                beforeTheChange.accept(claim.at());
              }
              sent.add(claim.at());
              BackendRequest change = name.request(claim.change(command));
              return new ExclusiveWriter.Sent<>(
                  claim.at(), proxy.exclusiveWrites().change(claim, change));
            });
  }

  /// A new version that has asked for the clocks of the name, and is not sent yet.
  private Write plainVersion() {
    return new PlainWriter(devices.proxy(Consistency.STRONG), clock(), 4)
        .above(Timestamp.ZERO, name, version("plain"));
  }

  /// Those of these versions that a primary or the handoff has.
  private Set<Timestamp> storedOf(Collection<Timestamp> ids) {
    devices.away.clear();
    Set<Timestamp> stored = new TreeSet<>(ids);
    stored.removeIf(id -> IntStream.range(0, 4).noneMatch(device -> has(device, id)));
    return stored;
  }

  private boolean has(int device, Timestamp id) {
    Headers version = Headers.of(BackendHeaders.OBJECT_VERSION, id.internal());
    return ask(device, BackendRequest.read(false, version, name.path(), 0, "tx"))
        .headers()
        .contains(BackendHeaders.DATA_TIMESTAMP);
  }

  private BackendAnswer readWithout(int device) throws InterruptedException {
    devices.away.clear();
    devices.away.add(device);
    StorageCluster proxy = devices.proxy(Consistency.STRONG);
    Headers versioned = Headers.of(BackendHeaders.VERSIONED, "true");
    BackendRequest request = BackendRequest.read(false, versioned, name.path(), 0, "tx");
    ObjectQuery query =
        new ObjectQuery(proxy.place(name.path(), 0), 0, request, new Hedging(LONG, LONG));
    BackendAnswer answer = proxy.agreedReads().read(query, false).orElseThrow();
    answer.discard();
    return answer;
  }

  /// Such a change passes promises, as a copy from a replica or a handoff does.
  private void store(List<Integer> on, DeviceChange... changes) {
    for (DeviceChange change : changes) {
      for (int device : on) {
        assertThat(ask(device, name.request(change)).status()).isIn(201, 202, 204, 404);
      }
    }
  }

  private static Response ask(int device, BackendRequest request) {
    Response response =
        devices
            .proxy(Consistency.STRONG)
            .client()
            .send(devices.node(device), 0, request)
            .response()
            .join();
    UnwantedBody.discard(response.body());
    return response;
  }

  private static DeviceChange fence(Timestamp at, Timestamp seen) {
    return DeviceCommand.Claim.storing(Fence.parse(at.internal() + "," + seen.internal())).at(at);
  }

  private static Put version(String text) {
    return put(Versioning.ON, text);
  }

  /// The body is always empty; a field of the metadata tells the writes apart.
  private static Put put(Versioning versioning, String text) {
    return new Put(
        versioning,
        Optional.empty(),
        Headers.of("Content-Type", "text/plain", TEXT, text),
        Map.of(),
        Transfer.known(new Transfer.Checksums("d41d8cd98f00b204e9800998ecf8427e", 0)));
  }

  private static TimestampSource clock() {
    return new TimestampSource(InstantSource.fixed(NOW));
  }

  private static Timestamp ahead(int seconds) {
    return Timestamp.of(NOW.plusSeconds(seconds));
  }
}
