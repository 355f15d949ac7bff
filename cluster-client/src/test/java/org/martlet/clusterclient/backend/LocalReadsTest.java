package org.martlet.clusterclient.backend;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.ring.RingHolder;

/// Reads of a proxy that shares its process with one of three primaries.
class LocalReadsTest {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(1000));
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");
  private static final int READS = 90;

  private final FakeCluster fake = FakeCluster.simulated();
  private final Random random = new Random(1);
  private final ReadOrder order =
      new ReadOrder(
          new Ticker() {
            @Override
            public long read() {
              return 0;
            }
          },
          () -> random);
  private final BackendClient client =
      new BackendClient(
          new AnsweringClient(this::answer) {
            @Override
            public boolean isLocal(Endpoint to) {
              return to.equals(local.endpoint());
            }
          },
          BackendSignature.none(CLOCK),
          fake.limiter,
          fake.cluster.config(),
          fake.waits);
  private final StorageCluster cluster =
      RegisterDevices.cluster(
          client,
          new RingHolder(FakeCluster.ring(3)),
          new WithoutMajority(StoragePolicies.single(Consistency.STRONG), CLOCK),
          order,
          (witness, policy, hash) -> {});
  private final Placement placement = cluster.place(PATH, 0);
  private final List<BackendNode> nodes = placement.members();
  private final BackendNode local = nodes.get(1);
  private final Multiset<Endpoint> gets = HashMultiset.create();
  private final Multiset<Endpoint> heads = HashMultiset.create();

  private CompletableFuture<Response> answer(Endpoint to, Request request) {
    (request.method().equals("GET") ? gets : heads).add(to);
    return CompletableFuture.completedFuture(
        new RegisterDevice(() -> 0, -1).answer(request, new byte[0], Standing.VOTER));
  }

  private void read() throws InterruptedException {
    BackendRequest get = BackendRequest.read(true, new Headers(), PATH, 0, "tx");
    for (int i = 0; i < READS; i++) {
      ObjectQuery query = new ObjectQuery(placement, 0, get, cluster.listingHedging());
      assertThat(cluster.agreedReads().read(query, false)).isPresent();
    }
  }

  @Test
  void bodiesComeFromItsOwnDiskAndTheOthersShareTheSecondVote() throws Exception {
    read();

    assertThat(gets).hasSize(READS).containsOnly(local.endpoint());
    assertThat(heads).hasSize(READS).containsOnly(nodes.get(0).endpoint(), nodes.get(2).endpoint());
  }

  @Test
  void soDoPagesOfListings() {
    for (int i = 0; i < READS; i++) {
      assertThat(new Members(client, order, placement).inOrder())
          .startsWith(local)
          .containsExactlyInAnyOrderElementsOf(nodes);
    }
  }

  @Test
  void unlessThatDiskIsSlow() throws Exception {
    nodes.forEach(node -> order.took(node.device(), Duration.ofMillis(2).toNanos()));
    order.took(local.device(), Duration.ofSeconds(1).toNanos());

    read();

    assertThat(gets.count(local.endpoint())).isLessThan(READS / 10);
  }

  @Test
  void aLateDeviceOfAnotherMachineIsStillTried() throws Exception {
    client.overdue(nodes.getFirst(), new CompletableFuture<>());

    read();

    assertThat(heads.count(nodes.getFirst().endpoint())).isGreaterThan(READS / 3);
  }
}
