package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.await;

import com.google.common.io.Resources;
import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.kv.ForwardingStore;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueCursor;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.kv.KeyValueStore;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.runtime.Waiting;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.replica.Reclaim;
import org.martlet.containerserver.listing.row.BlockEnd;
import org.martlet.containerserver.listing.row.BlockLap;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKeys;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.RowPosition;
import org.martlet.containerserver.listing.row.RowType;

/// The stored digests of blocks, beside the rows that they are of.
@Tag("slow")
@net.jqwik.api.Tag("slow")
class StoredBlocksTest {
  private static final ListingId ID = Listings.container("c");
  private static final ListingId OTHER = Listings.container("d");
  private static final Duration TIME = Duration.ofSeconds(30);

  /// Names that end blocks, in order. With them, few rows make many blocks.
  private static final List<String> ENDS = ends(ID);

  private static final List<String> OTHER_ENDS = ends(OTHER);

  private static StateHasher hasher() {
    return new StateHasher(Listings.KEY, Listings.HASHER);
  }

  private static String name(int number) {
    return "n" + (1_000_000 + number);
  }

  private static List<String> ends(ListingId id) {
    StateHasher hasher = hasher();
    return IntStream.range(0, 50_000)
        .mapToObj(StoredBlocksTest::name)
        .filter(name -> hasher.edge(id, name) >= BlockEnd.EDGE)
        .toList();
  }

  private static ListingReplicas replicas(Listings listings) {
    return new ListingReplicas(listings.store(), MetadataLimits.DEFAULT);
  }

  private static CompletableFuture<?> send(Listings listings, ListingId id, List<ListingRow> rows) {
    return listings.containers().merge(List.of(new Containers.Rows(id, rows, OptionalInt.of(0))));
  }

  private static void put(Listings listings, Stream<String> names, long ticks) {
    await(send(listings, ID, names.map(name -> Listings.row(name, ticks, 1)).toList()));
  }

  private static void keepUp(Listings listings) throws ListingFault {
    BlockUpkeep upkeep = new BlockUpkeep(listings.store());
    upkeep.begin();
    for (int steps = 0; upkeep.step(); steps++) {
      assertThat(steps).isLessThan(100);
    }
  }

  private static CompletableFuture<?> drop(Listings listings, ListingId id) throws ListingFault {
    return replicas(listings)
        .drop(id.kind(), id.hash(), listings.store().state(id).totals().digest());
  }

  private static List<RowBlocks.Block> blocks(
      Listings listings, ListingId id, RowSpan span, int edge) throws ListingFault {
    return replicas(listings)
        .blocks(id.kind(), id.hash(), span, edge, TIME)
        .map(found -> RowBlocks.decode(found.encode(), span).blocks())
        .orElse(List.of());
  }

  private static Digest rows(Listings listings, ListingId id, RowSpan span) throws ListingFault {
    StateHasher hasher = hasher();
    return listings
        .store()
        .read(
            stored -> {
              Digest sum = Digest.ZERO;
              try (RowWalk walk = new RowWalk(stored, id, span)) {
                while (walk.next()) {
                  sum = sum.xor(hasher.row(id, walk.name(), walk.value()));
                }
              }
              return sum;
            });
  }

  private static boolean areTheirRows(Listings listings, ListingId id, RowSpan span, int edge)
      throws ListingFault {
    String after = span.after();
    for (RowBlocks.Block block : blocks(listings, id, span, edge)) {
      if (!block.digest().equals(rows(listings, id, new RowSpan(after, block.last())))) {
        return false;
      }
      after = block.last();
    }
    return true;
  }

  /// The keys and values of blocks, in hexadecimal.
  private static List<String> stored(Listings listings) throws ListingFault {
    HexFormat hex = HexFormat.of();
    return listings
        .store()
        .read(
            stored -> {
              List<String> lines = new ArrayList<>();
              try (KeyValueCursor all = stored.cursor(ListingKeys.DIGESTS, KeyRange.all())) {
                for (boolean more = all.first(); more; more = all.next()) {
                  if (all.key()[0] == 0
                      || (all.key()[0] != ListingKeys.anchor()[0] && all.key()[1] == 2)) {
                    lines.add((hex.formatHex(all.key()) + " " + hex.formatHex(all.value())).trim());
                  }
                }
              }
              return lines;
            });
  }

  private static void write(Listings listings, BlockLap lap) {
    await(
        listings
            .store()
            .submit(
                transaction -> {
                  transaction.write(
                      batch ->
                          batch.put(ListingKeys.LISTINGS, ListingKeys.blockLap(), lap.encode()));
                  return true;
                }));
  }

  private static String anyName(Random random, ListingId id) {
    List<String> ends = id.equals(ID) ? ENDS : OTHER_ENDS;
    return random.nextInt(4) == 0
        ? ends.get(random.nextInt(ends.size()))
        : name(500 * random.nextInt(100));
  }

  private static List<ListingRow> anyRows(Random random, ListingId id, int ticks) {
    boolean deletes = random.nextInt(3) == 0;
    return Stream.generate(() -> anyName(random, id))
        .limit(1 + random.nextInt(60))
        .map(name -> deletes ? Listings.deleted(name, ticks) : Listings.row(name, ticks, 1))
        .toList();
  }

  private static RowSpan anySpan(Random random, ListingId id) {
    String a = random.nextBoolean() ? "" : anyName(random, id);
    String b = random.nextBoolean() ? "" : anyName(random, id);
    return RowNames.compare(a, RowNames.orPastAll(b)) < 0 ? new RowSpan(a, b) : RowSpan.ALL;
  }

  private static CompletableFuture<?> anyChange(Listings listings, Random random, int ticks)
      throws ListingFault {
    ListingId id = random.nextBoolean() ? ID : OTHER;
    int what = random.nextInt(20);
    if (what == 0) {
      return drop(listings, id);
    }
    if (what < 6) {
      return replicas(listings)
          .reclaim(
              id.kind(),
              new Reclaim.Position(new ObjectHash(0, 0), ""),
              new ObjectHash(-1, -1),
              Listings.at(ticks),
              TIME);
    }
    return send(listings, id, anyRows(random, id, ticks));
  }

  /// Rows come, change, are deleted and forgotten; listings leave and return; the power goes. The
  /// ends are built and settled in small steps between all that.
  @Property(tries = 15)
  void digestsAreThoseOfTheRowsWhateverHappensToThem(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    Listings listings = Listings.empty();
    try {
      int finalized = random.nextInt(30);
      for (int step = 0; step < 80; step++) {
        if (step == finalized) {
          new BlockUpkeep(listings.store()).begin();
        }
        await(anyChange(listings, random, 10 * step + 1));
        if (random.nextInt(3) == 0) {
          new BlockUpkeep(listings.store(), 1 + random.nextInt(12)).step();
        }
        if (random.nextInt(20) == 0) {
          listings = listings.afterPowerLoss(CrashChoice.random(random));
        }
        ListingId id = random.nextBoolean() ? ID : OTHER;
        assertThat(areTheirRows(listings, id, anySpan(random, id), 8 + random.nextInt(6))).isTrue();
      }
      keepUp(listings);
      assertThat(stored(listings)).as("all is settled").noneMatch(line -> line.startsWith("00"));
      assertThat(areTheirRows(listings, ID, RowSpan.ALL, 8)).isTrue();
      assertThat(areTheirRows(listings, OTHER, RowSpan.ALL, 8)).isTrue();
    } finally {
      listings.close();
    }
  }

  /// Changes that are committed after a step has read its snapshot, and before the step is.
  private interface Between {
    List<CompletableFuture<?>> submit() throws Exception;
  }

  /// The changes must be of small listings in use, which keep their order.
  private static void stepAfter(Listings listings, Between between) throws Exception {
    CountDownLatch held = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    listings
        .store()
        .submit(
            transaction -> {
              held.countDown();
              return Uninterruptibles.awaitUninterruptibly(goOn, TIME);
            });
    held.await();
    List<CompletableFuture<?>> changes = between.submit();
    FutureTask<Boolean> step = new FutureTask<>(new BlockUpkeep(listings.store())::step);
    Thread stepping = Thread.ofPlatform().start(step);
    Waiting.await("the step's commit", () -> stepping.getState() == Thread.State.WAITING);
    goOn.countDown();
    changes.forEach(Listings::await);
    step.get();
  }

  @Test
  void rowsAndEndsThatComeWhileAStepReadsDoNotSpoilIt() throws Exception {
    try (Listings listings = Listings.empty()) {
      keepUp(listings);
      put(listings, Stream.of(name(0), ENDS.get(1), ENDS.get(3), ENDS.get(5)), 1);
      List<ListingRow> later =
          Stream.concat(Stream.of(name(0), name(1)), ENDS.stream())
              .map(name -> Listings.row(name, 2, 2))
              .toList();
      stepAfter(listings, () -> List.of(send(listings, ID, later)));
      keepUp(listings);
      assertThat(areTheirRows(listings, ID, RowSpan.ALL, 8)).isTrue();
    }
  }

  @Test
  void aListingThatLeavesAndReturnsWhileAStepReadsGetsNothingOfIt() throws Exception {
    try (Listings listings = Listings.empty()) {
      keepUp(listings);
      put(listings, ENDS.stream(), 1);
      List<ListingRow> other = ENDS.stream().map(name -> Listings.row(name, 2, 2)).toList();
      stepAfter(listings, () -> List.of(drop(listings, ID), send(listings, ID, other)));
      keepUp(listings);
      assertThat(areTheirRows(listings, ID, RowSpan.ALL, 8)).isTrue();
      await(drop(listings, ID));
      assertThat(stored(listings)).isEmpty();
    }
  }

  /// As a replicator looks for them, with what the listing was before as the other replica.
  private static long looksToFindAChange(Listings listings, String changed) throws Exception {
    RowBlocks coarse = new RowBlocks(blocks(listings, ID, RowSpan.ALL, 16));
    RowBlocks fine = new RowBlocks(blocks(listings, ID, RowSpan.ALL, 8));
    put(listings, Stream.of(changed), 2);
    listings.reopen();
    listings.takeLooks();
    RowSpan span = RowSpan.ALL;
    for (int edge : new int[] {16, 8}) {
      RowSpan within = span;
      List<RowBlocks.Block> before =
          (edge == 16 ? coarse : fine)
              .blocks().stream().filter(block -> isIn(block.last(), within)).toList();
      RowBlocks now = new RowBlocks(blocks(listings, ID, span, edge));
      List<RowSpan> differing = RowBlocks.compare(now, new RowBlocks(before), span).differing();
      assertThat(differing).hasSize(1);
      span = differing.getFirst();
    }
    RowDigest.Page page =
        replicas(listings).rows(ID.kind(), ID.hash(), Exchange.all(), span, 50_000, TIME).get();
    assertThat(page.rows().stream().map(RowDigest::name)).contains(changed);
    return listings.takeLooks();
  }

  private static boolean isIn(String last, RowSpan span) {
    return RowNames.compare(RowNames.orPastAll(last), span.after()) > 0
        && RowNames.compare(RowNames.orPastAll(last), RowNames.orPastAll(span.to())) <= 0;
  }

  @ParameterizedTest
  @ValueSource(ints = {15_000, 150_000})
  void afterAStartADifferingRowIsFoundByReadingAFewBlocks(int rows) throws Exception {
    try (Listings listings = Listings.empty()) {
      put(listings, Stream.of(name(0)), 1);
      put(listings, IntStream.range(1, rows).mapToObj(StoredBlocksTest::name), 1);
      keepUp(listings);
      assertThat(looksToFindAChange(listings, name(5_000))).isLessThan(10_000);
    }
  }

  @Test
  void aReplicaThatStoresItsBlocksComparesThemWithOneThatDoesNot() throws Exception {
    try (Listings stores = Listings.empty();
        Listings older = Listings.empty()) {
      for (Listings listings : List.of(stores, older)) {
        put(listings, IntStream.range(0, 8_000).mapToObj(StoredBlocksTest::name), 1);
      }
      keepUp(stores);
      assertThat(stored(older)).isEmpty();
      put(older, Stream.of(ENDS.get(1)), 2);
      RowBlocks ours = new RowBlocks(blocks(stores, ID, RowSpan.ALL, 8));
      RowBlocks theirs = new RowBlocks(blocks(older, ID, RowSpan.ALL, 8));
      assertThat(RowBlocks.compare(ours, theirs, RowSpan.ALL).differing())
          .containsExactly(new RowSpan(ENDS.get(0), ENDS.get(1)));
    }
  }

  @Test
  void aLapCorrectsADigestThatIsNotThatOfItsRowsAndThenRests() throws Exception {
    try (Listings listings = Listings.empty()) {
      put(listings, Stream.concat(Stream.of(name(0)), ENDS.stream()), 1);
      keepUp(listings);
      byte[] lost = ListingKeys.row(ID, true, name(0).getBytes(StandardCharsets.UTF_8));
      await(
          listings
              .store()
              .submit(
                  transaction -> {
                    transaction.write(batch -> batch.delete(ListingKeys.ROWS, lost));
                    return true;
                  }));
      long writes = listings.store().writes();
      keepUp(listings);
      assertThat(listings.store().writes()).as("a rest writes nothing").isEqualTo(writes);
      assertThat(areTheirRows(listings, ID, RowSpan.ALL, 8)).isFalse();

      Timestamp longAgo = Timestamp.of(Listings.at(0).toInstant().minus(BlockUpkeep.REST));
      write(listings, new BlockLap(longAgo, Optional.empty()));
      keepUp(listings);
      assertThat(areTheirRows(listings, ID, RowSpan.ALL, 8)).isTrue();
    }
  }

  @Test
  void theStoredBytesAreThoseOfTheGoldenFile() throws Exception {
    try (Listings listings = Listings.empty()) {
      put(listings, Stream.of(name(0), ENDS.get(0), ENDS.get(2)), 1);
      keepUp(listings);
      put(listings, Stream.of(ENDS.get(1)), 2);
      List<String> lines = new ArrayList<>(stored(listings));
      BlockLap running = new BlockLap(Listings.at(0), Optional.of(RowPosition.of(ID, "é")));
      for (BlockLap lap : List.of(running, listings.store().read(BlockLap::read).orElseThrow())) {
        assertThat(BlockLap.decode(lap.encode())).isEqualTo(lap);
        lines.add(HexFormat.of().formatHex(lap.encode()));
      }
      assertThat(lines)
          .isEqualTo(
              Resources.readLines(
                  Resources.getResource("golden/listing-blocks-1.txt"), StandardCharsets.UTF_8));
    }
  }

  @Test
  void damagedRecordsAreReadOrCalledCorrupt() {
    Random random = new Random(55);
    byte[] end = new BlockEnd(true, 12, new Digest(1, 2)).encode();
    byte[] lap = new BlockLap(Listings.at(0), Optional.of(RowPosition.of(ID, "n"))).encode();
    for (int round = 0; round < 2_000; round++) {
      byte[] sound = round % 2 == 0 ? end : lap;
      byte[] bytes = Arrays.copyOf(sound, 1 + random.nextInt(sound.length + 2));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      try {
        assertThat(round % 2 == 0 ? BlockEnd.decode(bytes) : BlockLap.decode(bytes)).isNotNull();
      } catch (KeyValueFault e) {
        assertThat(e.kind()).isEqualTo(KeyValueFault.Kind.CORRUPT);
      }
    }
  }

  /// Each commit begins with the seek of the one before, also where that has begun a block.
  @Test
  void namesInOrderReachTheirBlocksWhileEndsAppearAmongThem() throws Exception {
    try (Listings listings = Listings.empty()) {
      keepUp(listings);
      put(listings, Stream.of(ENDS.get(5)), 1);
      for (String end : ENDS.subList(0, 8)) {
        put(listings, Stream.of(end), 2);
        put(listings, Stream.of(end), 3);
        keepUp(listings);
        put(listings, Stream.of(end), 4);
        put(listings, Stream.of(end + "a"), 5);
        assertThat(areTheirRows(listings, ID, RowSpan.ALL, 8)).isTrue();
      }
    }
  }

  @Test
  void aCommitInTheBlockOfTheLastOneOpensNoCursor() throws Exception {
    try (Listings listings = Listings.empty()) {
      keepUp(listings);
      put(listings, ENDS.stream(), 1);
      AtomicInteger cursors = new AtomicInteger();
      KeyValueStore stored = listings.store().read(store -> store);
      KeyValueStore counted =
          new ForwardingStore() {
            @Override
            protected KeyValueStore delegate() {
              return stored;
            }

            @Override
            public KeyValueCursor cursor(KeyValueFamily family, KeyRange range)
                throws KeyValueFault {
              cursors.incrementAndGet();
              return stored.cursor(family, range);
            }
          };
      LastSeeks seeks = new LastSeeks();
      for (String rest : List.of("a", "b", "c")) {
        var commit = new ListingTransaction(counted, hasher(), Listings.at(2), seeks);
        commit.merge(ID, RowType.OBJECTS, Listings.row(ENDS.get(1) + rest, 2, 1));
        commit.writeTo(stored.newBatch());
      }
      assertThat(cursors).hasValue(1);
    }
  }
}
