package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.RebuildState;
import org.martlet.common.protocol.UpdateBatch;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.containerserver.server.device.ListingRings;
import org.martlet.replicator.listing.ListingExchange;
import org.martlet.replicator.listing.ListingReplica;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.plan.MissingRecords;
import org.martlet.replicator.plan.PassStep;
import org.martlet.replicator.run.FullPeers;
import org.martlet.replicator.run.Pass;
import org.martlet.replicator.run.PeerHealth;
import org.martlet.replicator.run.Progress;
import org.martlet.replicator.run.Space;
import org.martlet.replicator.run.SpaceExchange.Comparison;
import org.martlet.replicator.run.SpaceExchange.Handover;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exchanges of listings between two container servers, over HTTP and RocksDB. `-Dlistings.rows`
/// makes the large container larger: what that costs is in
/// `docs/internals/performance/replication.md`.
class ListingReplicationIT {
  private static final Logger LOG = LoggerFactory.getLogger(ListingReplicationIT.class);
  private static final int ROWS = Integer.getInteger("listings.rows", 20_000);
  private static final ObjectPath CONTAINER = ObjectPath.container("AUTH_test", "c");
  private static final ObjectHash HASH = ListingNode.HASHER.hash(CONTAINER);
  private static final Timestamp LAPSED = Timestamp.parse("10");
  private static final String PATH = "/d1/0/AUTH_test/c";

  @TempDir private Path directory;
  private boolean secondIsPrimary = true;
  private ListingNode first;
  private ListingNode second;

  @BeforeEach
  void start() throws Exception {
    first = new ListingNode(directory.resolve("a"), ListingRings.EVERYWHERE);
    second = new ListingNode(directory.resolve("b"), (kind, hash, device) -> secondIsPrimary);
  }

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  private static void create(ListingNode node, String... metadata) {
    List<String> fields = new ArrayList<>(List.of("X-Timestamp", "1"));
    fields.addAll(Arrays.asList(metadata));
    assertThat(node.send("PUT", PATH, new byte[0], fields.toArray(String[]::new)).status())
        .isIn(201, 202);
  }

  private static ListingRow row(int i, long ticks, boolean deleted) {
    Timestamp at = Timestamp.ofTicks(ticks);
    return new ListingRow(
        "object-%08d".formatted(i),
        at,
        at,
        at,
        deleted,
        deleted ? 0 : i,
        deleted ? "" : "d41d8cd98f00b204e9800998ecf8427e",
        deleted ? "" : "text/plain",
        0);
  }

  private static void update(ListingNode node, List<ListingRow> rows) {
    for (int from = 0; from < rows.size(); from += 5_000) {
      List<ListingRow> some = rows.subList(from, Math.min(rows.size(), from + 5_000));
      byte[] batch = UpdateBatch.encodeRows(List.of(new UpdateBatch.RowUpdate(CONTAINER, some)));
      assertThat(node.send("UPDATE", "/d1", batch).body()).isEqualTo("{\"results\":[201]}");
    }
  }

  private static List<ListingRow> rows(int from, int to) {
    List<ListingRow> rows = new ArrayList<>();
    for (int i = from; i < to; i++) {
      rows.add(row(i, 1_000, i % 10 == 0));
    }
    return rows;
  }

  private Ring ring() {
    List<RingDevice> devices =
        List.of(
            RingDevice.of(new DeviceId(0), 1, 0, "127.0.0.1", first.port(), "d1", 1),
            RingDevice.of(new DeviceId(1), 1, 1, "127.0.0.1", second.port(), "d1", 1));
    return Ring.of(0, devices, new int[][] {{0}, {1}}, 1);
  }

  private Pass pass(int self) {
    // Nothing is that old.
    return pass(self, Timestamp.ofTicks(10), ring(), List.of());
  }

  private static Pass pass(int self, Timestamp before, Ring ring, List<Ring> previous) {
    InstantSource clock = InstantSource.system();
    return new Pass(
        ring,
        new DeviceId(self),
        new Pass.Ages(Duration.ZERO, before, before, before, ImmutableSortedMap.of()),
        hash -> false,
        new PeerHealth(clock, Duration.ofHours(1)),
        new Progress(Space.CONTAINERS, "d1", clock),
        new MissingRecords(false),
        new FullPeers(
            ring, new DeviceId(self), previous, Set.of(PeerHealth.label(ring.devices().get(self)))),
        () -> true);
  }

  /// From the second to the first and back.
  private Comparison exchange() throws Exception {
    ListingExchange exchange = new ListingExchange(second.replica(), peer -> first.replica());
    return exchange.compare(pass(1), ring().devices().getFirst(), new Leaf(0, 0).range());
  }

  private void assertSame() throws Exception {
    assertThat(second.replica().summary(HASH, RowSpan.ALL))
        .isEqualTo(first.replica().summary(HASH, RowSpan.ALL));
    assertThat(second.replica().roots(10)).isEqualTo(first.replica().roots(10));
    for (String field : List.of("X-Container-Object-Count", "X-Container-Bytes-Used")) {
      assertThat(head(second, field)).isEqualTo(head(first, field));
    }
    assertThat(second.send("GET", PATH, new byte[0]).body())
        .isEqualTo(first.send("GET", PATH, new byte[0]).body());
  }

  private static String head(ListingNode node, String field) {
    return node.send("HEAD", PATH, new byte[0]).headers().getOr(field, "-");
  }

  @Test
  void aReplicaGetsTheRowsThatItMissedAndGivesThoseThatOnlyItHas() throws Exception {
    create(first, "X-Container-Meta-Color", "blue");
    create(second);
    update(first, rows(0, 3_000));
    update(second, rows(2_500, 6_000));
    update(second, List.of(row(1, 2_000, true), row(10, 2_000, false)));
    assertThat(exchange()).isEqualTo(Comparison.SAME);
    assertSame();
    assertThat(head(second, "X-Container-Meta-Color")).isEqualTo("blue");
    assertThat(head(second, "X-Container-Object-Count")).isEqualTo("5400");
  }

  @Test
  void aDatabaseThatWasMovedAsideIsFilledAgain() throws Exception {
    create(first, "X-Container-Meta-Color", "blue");
    update(first, rows(0, 2_000));
    exchange();
    assertSame();
    second.close();
    Path listings = directory.resolve("b/d1/listings");
    try (Stream<Path> files = Files.list(listings)) {
      for (Path file : files.filter(f -> f.toString().contains("MANIFEST-")).toList()) {
        damage(file);
      }
    }
    second = new ListingNode(directory.resolve("b"), ListingRings.EVERYWHERE);
    // As the rebuilder does when it finds enough sound replicas.
    String loss =
        second
            .calls()
            .get(RebuildState.PATH, 1000, answer -> answer.json(RebuildState.class).loss());
    second.calls().post(RebuildState.PATH + "-end?loss=" + loss, new byte[0], 0, answer -> true);
    assertThat(second.replica().summary(HASH, RowSpan.ALL)).isEmpty();
    exchange();
    assertSame();
  }

  private static void damage(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, 0, bytes.length / 2, (byte) 0x5a);
    Files.write(file, bytes);
  }

  @Test
  void aHandoffGoesToItsPrimariesAndIsDropped() throws Exception {
    secondIsPrimary = false;
    create(second);
    update(second, rows(0, 2_500));
    Ring ring = ring();
    PassStep.GiveAway step =
        new PassStep.GiveAway(ring.partition(HASH), List.of(ring.devices().getFirst()));
    ListingExchange exchange = new ListingExchange(second.replica(), peer -> first.replica());
    assertThat(exchange.giveAway(pass(1), step)).isEqualTo(new Handover(1, 0, 0));
    assertThat(second.replica().roots(10)).isEmpty();
    assertThat(second.send("HEAD", PATH, new byte[0]).status()).isEqualTo(404);
    assertThat(head(first, "X-Container-Object-Count")).isEqualTo("2250");
  }

  @Test
  void oneRowThatDiffersInALargeContainerIsFound() throws Exception {
    create(first);
    create(second);
    for (int from = 0; from < ROWS; from += 50_000) {
      List<ListingRow> rows = rows(from, Math.min(ROWS, from + 50_000));
      update(first, rows);
      update(second, rows);
    }
    update(first, List.of(row(ROWS / 2, 2_000, true)));
    long began = System.nanoTime();
    exchange();
    long millis = (System.nanoTime() - began) / 1_000_000;
    LOG.info("one changed row among {} was brought over in {} ms", ROWS, millis);
    assertSame();
  }

  @Test
  void aFormerPrimaryThatWasCutOffBringsNoForgottenRowBack() throws Exception {
    deleteWithoutTheSecond();
    update(second, List.of(row(3, 2 * LAPSED.ticks(), false)));
    forgetOnTheFirst();

    Handover handover = handOver(ring());

    assertThat(first.send("GET", PATH, new byte[0]).body().lines())
        .containsExactly("object-00000002", "object-00000003");
    assertThat(handover.held()).isOne();
    assertThat(head(second, "X-Container-Object-Count")).isEqualTo("3");
  }

  @Test
  void aFormerPrimaryThatWasCutOffBringsNoForgottenContainerBack() throws Exception {
    deleteWithoutTheSecond();
    first.close();
    first = new ListingNode(directory.resolve("without it"), ListingRings.EVERYWHERE);

    Handover handover = handOver(ring());

    assertThat(first.send("HEAD", PATH, new byte[0]).status()).isEqualTo(404);
    assertThat(handover.held()).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHandoverTellsThatOnlyHeldDataIsLeft(boolean isWhole) throws Exception {
    deleteWithoutTheSecond();
    forgetOnTheFirst();
    if (isWhole) {
      first.close();
      first = new ListingNode(directory.resolve("without it"), ListingRings.EVERYWHERE);
    }

    Handover handover = handOver(ring());

    assertThat(handover.onlyHolds()).isTrue();
    assertThat(handover.held()).isOne();
    assertThat(first.send("GET", PATH, new byte[0]).body()).doesNotContain("object-00000001");
    assertThat(head(second, "X-Container-Object-Count")).isEqualTo("2");
  }

  @Test
  void oldRowsThatAPrimaryKnowsHoldNoHandoverUp() throws Exception {
    deleteWithoutTheSecond();
    update(second, List.of(row(1, 2_000, true)));
    forgetOnTheFirst();

    assertThat(handOver(ring())).isEqualTo(new Handover(1, 0, 0));
    assertThat(head(first, "X-Container-Object-Count")).isEqualTo("1");
  }

  @Test
  void anOldContainerMovesIfNoPrimaryHasStayed() throws Exception {
    create(second);
    update(second, rows(1, 3));

    assertThat(handOver(Ring.of(0, ring().devices(), new int[][] {{1}}, 1)))
        .isEqualTo(new Handover(1, 0, 0));
    assertThat(head(first, "X-Container-Object-Count")).isEqualTo("2");
  }

  private void deleteWithoutTheSecond() {
    for (ListingNode node : List.of(first, second)) {
      create(node);
      update(node, rows(1, 3));
    }
    update(first, List.of(row(1, 2_000, true)));
  }

  private void forgetOnTheFirst() throws Exception {
    var all = new ListingReplica.ReclaimFrom(new Leaf(0, 0).range(), "");
    assertThat(first.replica().reclaim(all, LAPSED).rows()).isOne();
  }

  /// From the second to the first, which a new ring has made the only primary.
  private Handover handOver(Ring previous) throws Exception {
    secondIsPrimary = false;
    Ring ring = Ring.of(0, ring().devices(), new int[][] {{0}}, 2);
    PartitionId partition = ring.partition(HASH);
    return new ListingExchange(second.replica(), peer -> first.replica())
        .giveAway(
            pass(1, LAPSED, ring, List.of(previous)),
            new PassStep.GiveAway(partition, ring.primaries(partition)));
  }
}
