package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.backend.BackendAnswer;
import org.martlet.clusterclient.backend.BackendClient;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.clusterclient.backend.BackendRequest;
import org.martlet.clusterclient.backend.ClusterRings;
import org.martlet.clusterclient.backend.ErrorLimiter;
import org.martlet.clusterclient.backend.ReadOrder;
import org.martlet.clusterclient.backend.StorageCluster;
import org.martlet.clusterclient.backend.WaitClock;
import org.martlet.clusterclient.backend.WithoutMajority;
import org.martlet.clusterclient.listing.MajorityPages;
import org.martlet.clusterclient.quorum.WriteQuorum;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.Standing;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.server.device.ListingRings;

/// Reads one container from three real servers that have different rows. No replicator runs.
class MajorityListingsIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final long NOW = Instant.now().getEpochSecond();
  private static final AtomicInteger CONTAINERS = new AtomicInteger();
  private static final List<ListingNode> NODES = new ArrayList<>();

  /// The containers that a new ring has taken from x.
  private static final Set<ObjectHash> MOVED = ConcurrentHashMap.newKeySet();

  private final ListingNode x = NODES.get(0);
  private final ListingNode y = NODES.get(1);
  private final ListingNode z = NODES.get(2);
  private final ObjectPath path = ObjectPath.container("a", "c" + CONTAINERS.incrementAndGet());
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Set<ListingNode> down = ConcurrentHashMap.newKeySet();
  private final Set<ListingNode> paused = ConcurrentHashMap.newKeySet();
  private final Set<ListingNode> withoutExchange = ConcurrentHashMap.newKeySet();
  private Consumer<Request> beforeEach = request -> {};
  private BiConsumer<ListingNode, Headers> edit = (node, headers) -> {};
  private MajorityPages pages = pages(Consistency.STRONG);
  private long clock = NOW;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    for (String name : List.of("x", "y", "z")) {
      ListingNode node =
          new ListingNode(
              directory.resolve(name), name.equals("x") ? new RingsOfX() : ListingRings.EVERYWHERE);
      NODES.add(node);
      node.send("POST", "/d1/replication/in-touch?whole=true", new byte[0]);
    }
  }

  @AfterAll
  static void stop() {
    NODES.forEach(ListingNode::close);
  }

  @BeforeEach
  void create() {
    NODES.forEach(node -> node.send("PUT", "/d1/0" + path, new byte[0], "X-Timestamp", "1"));
  }

  @Test
  void replicasThatAgreeExchangeNothing() throws Exception {
    put("a", x, y, z);
    assertThat(list("")).containsExactly("a");
    assertThat(requests).noneMatch(request -> request.contains("replication"));
    assertThat(pages.reconciled()).isZero();
  }

  @Test
  void anyMajorityShowsEveryAcknowledgedChange() throws Exception {
    put("a", x, z);
    put("b", y, z);
    put("c", x, y, z);
    delete("c", y, z);
    put("d", x, y, z);
    delete("d", x, z);
    down.add(z);
    assertThat(list("")).containsExactly("a", "b");
    assertThat(pages.reconciled()).isOne();
  }

  @Test
  void whatOnePageHasShownStays() throws Exception {
    put("shown", x);
    put("hidden", x, z);
    delete("hidden", x);
    put("also", y);
    down.add(z);
    assertThat(list("")).containsExactly("also", "shown");
    down.clear();
    down.add(x);
    assertThat(list("")).containsExactly("also", "shown");
  }

  @Test
  void equalPagesProveNothing() throws Exception {
    put("dir/1", x, y, z);
    put("dir/2", x, y, z);
    delete("dir/1", x, z);
    delete("dir/2", y, z);
    down.add(z);
    assertThat(list("delimiter=/")).isEmpty();
  }

  @Test
  void aPageReachesFurtherWhenDeletionsAreMerged() throws Exception {
    for (String name : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
      put(name, x, y, z);
      if (name.compareTo("h") < 0) {
        delete(name, name.charAt(0) % 2 == 0 ? x : y, z);
      }
    }
    down.add(z);
    assertThat(list("limit=1")).containsExactly("h");
  }

  @Test
  void onlyTheRowsOfThePageMove() throws Exception {
    put("in/1", x, z);
    put("in/2", y, z);
    put("out/1", x, z);
    put("out/2", y, z);
    down.add(z);
    assertThat(list("prefix=in/&reverse=true")).containsExactly("in/2", "in/1");
    assertThat(pages.copiedRows()).isEqualTo(2);
  }

  @Test
  void aListingEndsThoughTheReplicasNeverBecomeEqual() throws Exception {
    put("a", x, z);
    put("b", y, z);
    down.add(z);
    beforeEach = request -> put("busy" + clock, clock % 2 == 0 ? x : y);
    assertThat(list("")).startsWith("a", "b");
  }

  @Test
  void countsIncludeEveryAcknowledgedChange() throws Exception {
    put("a", x, z);
    put("b", y, z);
    down.add(z);
    assertThat(read("HEAD", "").headers().get("X-Container-Object-Count")).isEqualTo("2");
  }

  @Test
  void aDeletionThatOneReplicaHasForgottenIsNotCopied() throws Exception {
    clock = 100;
    put("old", x);
    delete("old", x);
    clock = NOW;
    put("a", x, y);
    down.add(z);
    assertThat(list("")).containsExactly("a");
    assertThat(pages.copiedRows()).isZero();
  }

  @Test
  void aPausedServerIsNotWaitedFor() throws Exception {
    put("a", x, y, z);
    for (ListingNode node : NODES) {
      pages = pages(Consistency.STRONG);
      paused.clear();
      paused.add(node);
      assertThat(list("")).containsExactly("a");
    }
  }

  @Test
  void aDeviceThatIsBeingFilledHasNoVote() throws Exception {
    put("a", z);
    edit = (node, headers) -> (node == x ? Standing.FILLING : Standing.VOTER).write(headers);
    assertThat(list("")).containsExactly("a");
    down.add(z);
    assertThat(read("HEAD", "").status()).isEqualTo(503);
  }

  @Test
  void aFormerPrimaryVotesUntilItHasHandedTheListingOver() throws Exception {
    put("a", x, z);
    put("b", y, z);
    MOVED.add(ListingNode.HASHER.hash(path));
    down.add(z);
    assertThat(list("")).containsExactly("a", "b");
    dropFromX();
    assertThat(Standing.of(x.send("HEAD", "/d1/0" + path, new byte[0]).headers()))
        .isEqualTo(Standing.LEFT);
    assertThat(read("GET", "").status()).isEqualTo(503);
  }

  @Test
  void aNewPrimaryIsAskedAgainIfTheFormerOneHasLeftSince() throws Exception {
    put("a", x);
    MOVED.add(ListingNode.HASHER.hash(path));
    RingHolder moving = new RingHolder(ring(new int[][] {{0}}));
    moving.replace(ring(new int[][] {{1}}));
    pages = pages(Consistency.STRONG, moving);
    CompletableFuture<ListingNode> answered = new CompletableFuture<>();
    edit = (node, headers) -> answered.complete(node);
    beforeEach =
        request -> {
          if (requests.size() == 2) {
            assertThat(answered.join()).isSameAs(y);
            put("a", y);
            dropFromX();
          }
        };
    assertThat(list("")).containsExactly("a");
  }

  private void dropFromX() {
    ObjectHash hash = ListingNode.HASHER.hash(path);
    try {
      Digest all = x.replica().summary(hash, RowSpan.ALL).orElseThrow().digests().all();
      assertThat(x.replica().drop(hash, all)).isTrue();
    } catch (ReplicaFault e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aServerThatFailsWhileRowsMoveIsReplaced() throws Exception {
    put("a", x, z);
    put("b", y, z);
    down.add(z);
    beforeEach =
        request -> {
          if (request.rawPath().contains("replication") && down.remove(z)) {
            down.add(y);
          }
        };
    assertThat(list("")).containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({"0, VOTER", "1, VOTER", "2, VOTER", "0, FILLING", "1, FILLING", "2, FILLING"})
  void aDeviceThatAnswersButExchangesNoRowsIsLeftOut(int index, Standing standing)
      throws Exception {
    ListingNode bad = NODES.get(index);
    put("a", bad, NODES.get((index + 1) % 3));
    put("b", bad, NODES.get((index + 2) % 3));
    edit = (node, headers) -> (node == bad ? standing : Standing.VOTER).write(headers);
    withoutExchange.add(bad);

    assertThat(list("")).containsExactly("a", "b");
  }

  @Test
  void aPageOfDirectoriesMovesOnlyTheRowsThatDiffer() throws Exception {
    Timestamp at = Timestamp.parse("" + clock);
    List<ListingRow> rows = new ArrayList<>();
    for (int n = 0; n < 4_000; n++) {
      rows.add(new ListingRow("many/" + n + "-".repeat(900), at, at, at, false, 1, "e", "t", 0));
    }
    byte[] batch = UpdateBatch.encodeRows(List.of(new UpdateBatch.RowUpdate(path, rows)));
    List.of(x, y)
        .forEach(node -> assertThat(node.send("UPDATE", "/d1", batch).status()).isEqualTo(200));
    put("many/1", x, z);
    put("other/1", y, z);
    down.add(z);
    assertThat(list("delimiter=/&marker=a&end_marker=p")).containsExactly("many/", "other/");
    assertThat(pages.copiedRows()).isEqualTo(2);
  }

  @Test
  void withoutAMajorityThePolicyDecides() throws Exception {
    put("a", x, y, z);
    down.addAll(List.of(y, z));
    assertThat(read("GET", "").status()).isEqualTo(503);
    pages = pages(Consistency.AVAILABLE);
    assertThat(list("")).containsExactly("a");
  }

  @Test
  void aReplicaThatSendsNoDigestHasFailed() throws Exception {
    put("a", x, y, z);
    edit =
        (node, headers) ->
            headers.remove(BackendHeaders.LISTING_DIGEST).remove(BackendHeaders.SPAN_DIGEST);
    assertThat(read("GET", "").status()).isEqualTo(503);
  }

  private void put(String name, ListingNode... nodes) {
    change("PUT", name, nodes);
  }

  private void delete(String name, ListingNode... nodes) {
    change("DELETE", name, nodes);
  }

  private void change(String method, String name, ListingNode... nodes) {
    String[] row = {
      "X-Timestamp", "" + ++clock, "X-Size", "1", "X-Etag", "e", "X-Content-Type", "t"
    };
    for (ListingNode node : nodes) {
      assertThat(node.send(method, "/d1/0" + path + "/" + name, new byte[0], row).status())
          .isBetween(200, 299);
    }
  }

  private BackendAnswer read(String method, String query) throws InterruptedException {
    return pages.read(BackendRequest.of(method, path, new Headers(), "-").withQuery(query), false);
  }

  private List<String> list(String query) throws Exception {
    BackendAnswer answer = read("GET", query);
    assertThat(answer.status()).isBetween(200, 299);
    byte[] text = Bodies.readAll(answer.body(), 1 << 20).get();
    return new String(text, StandardCharsets.UTF_8).lines().toList();
  }

  private static Ring ring(int[][] replicas) {
    List<RingDevice> devices = new ArrayList<>();
    for (int id = 0; id < NODES.size(); id++) {
      devices.add(
          RingDevice.of(new DeviceId(id), 1, id, "127.0.0.1", NODES.get(id).port(), "d1", 1));
    }
    return Ring.of(0, devices, replicas, 1);
  }

  private MajorityPages pages(Consistency consistency) {
    return pages(consistency, new RingHolder(ring(new int[][] {{0}, {1}, {2}})));
  }

  private MajorityPages pages(Consistency consistency, RingHolder ring) {
    StoragePolicies policies =
        new StoragePolicies(List.of(new StoragePolicy(0, "gold", true, false, consistency)));
    BackendConfig config =
        new BackendConfig(PATIENCE, PATIENCE, PATIENCE, 1000, PATIENCE, WriteQuorum.MAJORITY, 2);
    InstantSource now = InstantSource.system();
    return new MajorityPages(
        new StorageCluster(
            new ClusterRings(ring, ring, Map.of(0, ring)),
            ListingNode.HASHER,
            new BackendClient(
                new Network(),
                x.signature(),
                new ErrorLimiter(config.errorLimit(), PATIENCE, now),
                config,
                WaitClock.system()),
            new WithoutMajority(policies, now),
            new ReadOrder(Ticker.systemTicker(), () -> new Random(1)),
            (witness, policy, hash) -> {},
            () -> Timestamp.of(now.instant().minus(Duration.ofDays(7)))));
  }

  private static final class RingsOfX implements ListingRings {
    @Override
    public boolean isPrimary(ListingKind kind, ObjectHash hash, String device) {
      return !MOVED.contains(hash);
    }

    @Override
    public boolean wasPrimary(ListingKind kind, ObjectHash hash, String device) {
      return true;
    }
  }

  /// Reaches the servers that are neither down nor paused.
  private final class Network implements HttpClient {
    @Override
    public Call send(Endpoint to, Request request, Timeouts timeouts) {
      ListingNode node =
          NODES.stream().filter(one -> one.port() == to.port()).findAny().orElseThrow();
      requests.add(request.rawPath());
      beforeEach.accept(request);
      if (down.contains(node)
          || (withoutExchange.contains(node) && request.rawPath().contains("replication"))) {
        return new Sent(
            CompletableFuture.failedFuture(new HttpFault(HttpFault.Kind.CONNECT, "down")));
      }
      if (paused.contains(node)) {
        return new Sent(new CompletableFuture<>());
      }
      return new Sent(
          node.client()
              .send(to, request, timeouts)
              .response()
              .whenComplete((response, problem) -> edit.accept(node, response.headers())));
    }

    @Override
    public Upload open(Endpoint to, Request request, Timeouts timeouts) {
      throw new UnsupportedOperationException("requests are sent whole");
    }

    @Override
    public void close() {}
  }

  private record Sent(CompletableFuture<Response> response) implements HttpClient.Call {
    @Override
    public void abort() {}
  }
}
