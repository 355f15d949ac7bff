package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.object.ExclusiveWriter;
import org.martlet.clusterclient.object.PlainWriter;
import org.martlet.clusterclient.object.Refusal;
import org.martlet.clusterclient.object.Target;
import org.martlet.clusterclient.parts.AgreedHeads;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.DeviceCommand;
import org.martlet.common.protocol.Reserves;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.protocol.Versioning;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.ring.RingHolder;
import org.martlet.common.runtime.TimestampSource;

/// Reads and writes of one object whose three primaries may be full, busy or away.
class FullDevicesTest {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1000));
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");
  private static final Target OBJECT = new NamedTarget(PATH);
  private static final DeviceCommand DELETE = new DeviceCommand.Delete(Versioning.NEVER);

  private final FakeCluster fake = FakeCluster.simulated();
  private final StorageCluster cluster =
      RegisterDevices.cluster(
          new BackendClient(
              new AnsweringClient((to, request) -> answer(request)),
              BackendSignature.none(CLOCK),
              fake.limiter,
              fake.cluster.config(),
              fake.waits),
          new RingHolder(FakeCluster.ring(3)),
          new WithoutMajority(StoragePolicies.single(Consistency.STRONG), CLOCK),
          new ReadOrder(Ticker.systemTicker(), () -> new Random(1)),
          (witness, policy, hash) -> {});
  private final List<String> primaries =
      cluster.place(PATH, 0).members().stream().map(node -> node.device().device()).toList();
  private final Map<Integer, RegisterDevice> devices = Map.of(0, blank(), 1, blank(), 2, blank());
  private final Set<Integer> full = new HashSet<>();
  private final Set<Integer> busy = new HashSet<>();
  private final Set<Integer> away = new HashSet<>();
  private final Set<Integer> slow = new HashSet<>();
  private final TimestampSource timestamps = new TimestampSource(CLOCK);

  private static RegisterDevice blank() {
    return new RegisterDevice(() -> 0, -1);
  }

  private CompletableFuture<Response> answer(Request request) {
    int number = primaries.indexOf(request.rawPath().split("/")[1]);
    if (number < 0 || away.contains(number)) {
      return CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "away"));
    }
    boolean writes = !List.of("GET", "HEAD").contains(request.method());
    CompletableFuture<Void> turn =
        slow.contains(number)
            ? fake.waits.after(Duration.ofMillis(300))
            : CompletableFuture.completedFuture(null);
    return turn.thenCompose(now -> Bodies.readAll(request.body(), 1 << 20))
        .thenApply(
            bytes ->
                writes && (full.contains(number) || busy.contains(number))
                    ? refusal(request, full.contains(number))
                    : devices.get(number).answer(request, bytes, Standing.VOTER));
  }

  private static Response refusal(Request request, boolean isFull) {
    MergeResult result =
        new MergeResult(isFull ? MergeResult.Outcome.FULL : MergeResult.Outcome.TRY_LATER, null);
    return request.rawPath().contains("/replication/")
        ? new Response(200, new Headers(), Body.of(MergeResult.encode(List.of(result))))
        : Response.empty(507, isFull ? Reserves.markFull(new Headers()) : new Headers());
  }

  private void keep(int device, long ticks, String content) {
    devices
        .get(device)
        .merge(
            RegisterDevice.HASHER.hash(PATH),
            RegisterState.written(Timestamp.ofTicks(ticks), Optional.of(content), ""));
  }

  /// The content, or else the status.
  private String read() throws InterruptedException {
    return content(cluster.agreedReads().read(query(), false).orElseThrow());
  }

  private String readLasting() throws InterruptedException {
    return content(cluster.agreedReads().readLasting(query()).orElseThrow());
  }

  private ObjectQuery query() {
    BackendRequest request = BackendRequest.read(false, new Headers(), PATH, 0, "tx");
    return new ObjectQuery(cluster.place(PATH, 0), 0, request, cluster.listingHedging());
  }

  private static String content(BackendAnswer answer) {
    return answer.headers().getOr("ETag", Integer.toString(answer.status()));
  }

  private int delete() throws Exception {
    PlainWriter writer = new PlainWriter(cluster, timestamps, 3);
    return writer.begin(OBJECT, DELETE, Optional.empty()).send(Body::empty).status();
  }

  @Test
  void aReadDoesWithoutAWriteBackThatAFullDeviceRefuses() throws Exception {
    keep(0, 1, "old");
    keep(1, 2, "new");
    keep(2, 2, "new");
    full.add(0);
    away.add(2);

    assertThat(read()).isEqualTo("new");
  }

  @Test
  void aReadTakesTheNewestOfThreeStatesIfAllDevicesAreFull() throws Exception {
    keep(0, 1, "oldest");
    keep(1, 3, "newest");
    keep(2, 2, "older");
    full.addAll(devices.keySet());

    assertThat(read()).isEqualTo("newest");
  }

  /// Parts are removed for what it shows, and the other two devices still have the old record.
  @Test
  void aWriteThatOnlyOneDeviceHasIsNoProofBesideAFullOne() throws Exception {
    keep(0, 1, "old");
    keep(1, 2, "failed");
    keep(2, 1, "old");
    full.add(0);
    away.add(2);
    AgreedHeads heads = new AgreedHeads(cluster);
    Ledger.Name name = new Ledger.Name(PATH, 0);

    assertThatThrownBy(() -> heads.read(name, VersionId.NULL, timestamps.next()))
        .isInstanceOf(Refusal.class);

    full.clear();
    assertThat(heads.read(name, VersionId.NULL, timestamps.next()).data())
        .isEqualTo(Timestamp.ofTicks(2));
  }

  @Test
  void aSlowDeviceIsHeardBeforeAReadDoesWithoutAMajority() throws Exception {
    keep(0, 1, "old");
    keep(1, 2, "failed");
    keep(2, 1, "old");
    full.addAll(Set.of(0, 2));
    slow.add(2);

    assertThat(List.of(read(), read(), read())).containsOnly("old");
  }

  @Test
  void aReaderWhoBuildsOnAStateGetsOnlyOneThatAMajorityHas() throws Exception {
    keep(0, 1, "old");
    keep(1, 2, "failed");
    keep(2, 1, "old");
    full.add(0);
    away.add(2);
    assertThat(read()).isEqualTo("failed");
    assertThat(readLasting()).isEqualTo("507");

    full.clear();
    assertThat(readLasting()).isEqualTo("failed");
  }

  @Test
  void aWriteBackThatFailsForAnotherReasonStillFailsTheRead() throws Exception {
    keep(0, 1, "old");
    keep(1, 2, "new");
    busy.add(0);
    away.add(2);

    assertThat(read()).isEqualTo("503");
  }

  @Test
  void aWriteNamesSpaceOnlyIfFullDevicesRuleOutAMajority() throws Exception {
    keep(1, 1, "there");
    keep(2, 1, "there");
    full.add(0);
    assertThat(delete()).isEqualTo(204);

    busy.add(1);
    assertThat(delete()).as("a failed device answers 507, too").isEqualTo(503);

    full.add(1);
    assertThat(delete()).isEqualTo(507);
  }

  @Test
  void aConditionalWriteNamesSpaceAtOnce() {
    full.addAll(Set.of(0, 1));
    ExclusiveWriter writer = new ExclusiveWriter(cluster, timestamps, attempt -> {});

    assertThatThrownBy(() -> writer.run(OBJECT, current -> Optional.empty(), true, claim -> null))
        .isInstanceOfSatisfying(
            Refusal.class, refusal -> assertThat(refusal.reason()).isEqualTo(Refusal.Reason.FULL));
  }
}
