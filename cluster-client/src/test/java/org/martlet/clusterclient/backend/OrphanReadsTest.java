package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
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
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.replication.MergeResult;
import org.martlet.common.ring.RingHolder;

/// Primary 0 has a record whose body was swept, 1 has the acknowledged one, and 2 is away.
class OrphanReadsTest {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1000));
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");

  private final FakeCluster fake = FakeCluster.simulated();
  private final Map<String, Long> hinted = new ConcurrentHashMap<>();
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
          (witness, policy, hash) ->
              hinted.putIfAbsent(witness.device().device(), fake.waits.nanos()));
  private final List<String> primaries =
      cluster.place(PATH, 0).members().stream().map(node -> node.device().device()).toList();
  private final RegisterDevice orphaned = with(2, "orphan");
  private final RegisterDevice sound = with(1, "acknowledged");
  private Duration repairTakes = Duration.ofSeconds(2);
  private int merges;

  @Test
  void aReadWaitsUntilTheDeviceHasForgottenItsOrphan() throws Exception {
    assertThat(read()).isEqualTo("acknowledged");
    assertThat(merges).as("each costs a search for the body").isOne();
  }

  @Test
  void itEndsIfTheDeviceDoesNot() throws Exception {
    repairTakes = Duration.ofDays(1);
    long began = fake.waits.nanos();

    assertThat(read()).isEqualTo("503");
    assertThat(Duration.ofNanos(fake.waits.nanos() - began)).isLessThan(Duration.ofSeconds(6));
  }

  private static RegisterDevice with(long ticks, String content) {
    RegisterDevice device = new RegisterDevice(() -> 0, -1);
    device.merge(
        RegisterDevice.HASHER.hash(PATH),
        RegisterState.written(Timestamp.ofTicks(ticks), Optional.of(content), ""));
    return device;
  }

  private CompletableFuture<Response> answer(Request request) {
    int number = primaries.indexOf(request.rawPath().split("/")[1]);
    if (number != 0 && number != 1) {
      return CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "away"));
    }
    Long hint = hinted.get(primaries.getFirst());
    boolean isRepaired = hint != null && fake.waits.nanos() - hint >= repairTakes.toNanos();
    RegisterDevice device = number == 1 || isRepaired ? sound : orphaned;
    return Bodies.readAll(request.body(), 1 << 20)
        .thenApply(
            bytes ->
                List.of("GET", "HEAD").contains(request.method())
                    ? device.answer(request, bytes, Standing.VOTER)
                    : bodyGone());
  }

  private Response bodyGone() {
    merges++;
    MergeResult gone = new MergeResult(MergeResult.Outcome.BODY_GONE, null);
    return new Response(200, new Headers(), Body.of(MergeResult.encode(List.of(gone))));
  }

  /// The content, or else the status.
  private String read() throws InterruptedException {
    BackendRequest request = BackendRequest.read(false, new Headers(), PATH, 0, "tx");
    ObjectQuery query =
        new ObjectQuery(cluster.place(PATH, 0), 0, request, cluster.listingHedging());
    BackendAnswer answer = cluster.agreedReads().read(query, false).orElseThrow();
    return answer.headers().getOr("ETag", Integer.toString(answer.status()));
  }
}
