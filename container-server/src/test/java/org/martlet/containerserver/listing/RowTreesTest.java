package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.containerserver.listing.Listings.await;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.disk.CrashChoice;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.replica.Reclaim;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.ListingKind;
import org.martlet.containerserver.listing.row.MetadataLimits;

/// Digests of blocks beside the rows that they are of.
@Tag("slow")
@net.jqwik.api.Tag("slow")
class RowTreesTest {
  private static final ListingKind KIND = ListingKind.CONTAINER;
  private static final ListingId ID = Listings.container("c");
  private static final Duration TIME = Duration.ofSeconds(30);
  private static final ObjectHash LAST = new ObjectHash(-1, -1);

  private static ListingReplicas replicas(Listings listings) {
    return new ListingReplicas(listings.store(), MetadataLimits.DEFAULT);
  }

  private static void merge(Listings listings, List<ListingRow> rows) {
    await(listings.containers().merge(List.of(new Containers.Rows(ID, rows, OptionalInt.of(0)))));
  }

  /// All blocks of a span, as a replica asks for them.
  private static List<RowBlocks.Block> blocks(Listings listings, RowSpan span, int edge)
      throws ListingFault {
    List<RowBlocks.Block> all = new ArrayList<>();
    String after = span.after();
    do {
      RowSpan rest = new RowSpan(after, span.to());
      RowBlocks some = replicas(listings).blocks(KIND, ID.hash(), rest, edge, TIME).orElseThrow();
      RowBlocks sent = RowBlocks.decode(some.encode(), rest);
      assertThat(sent).isEqualTo(some);
      all.addAll(some.blocks());
      after = some.reach();
    } while (!after.equals(span.to()));
    return all;
  }

  /// What a span's rows come to, read one by one.
  private static Digest rows(Listings listings, RowSpan span) throws Exception {
    StateHasher hasher = new StateHasher(Listings.KEY, Listings.HASHER);
    return listings
        .store()
        .read(
            stored -> {
              Digest sum = Digest.ZERO;
              try (RowWalk walk = new RowWalk(stored, ID, span)) {
                while (walk.next()) {
                  sum = sum.xor(hasher.row(ID, walk.name(), walk.value()));
                }
              }
              return sum;
            });
  }

  private static void assertBlocksAreTheirRows(Listings listings, RowSpan span, int edge)
      throws Exception {
    String after = span.after();
    for (RowBlocks.Block block : blocks(listings, span, edge)) {
      assertThat(block.digest()).isEqualTo(rows(listings, new RowSpan(after, block.last())));
      after = block.last();
    }
  }

  private static String name(Random random) {
    return "n%04d".formatted(random.nextInt(3_000));
  }

  private static RowSpan span(Random random) {
    String a = random.nextBoolean() ? "" : name(random);
    String b = random.nextBoolean() ? "" : name(random);
    boolean ordered = RowNames.compare(a, RowNames.orPastAll(b)) < 0;
    return ordered ? new RowSpan(a, b) : RowSpan.ALL;
  }

  /// Rows come, change, are deleted and forgotten; now and then the power goes.
  @Property(tries = 25)
  void digestsAreThoseOfTheRowsWhateverHappensToThem(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    Listings listings = Listings.empty();
    try {
      merge(listings, List.of(Listings.row("n", 1, 1)));
      for (int step = 1; step <= 40; step++) {
        int ticks = 10 * step;
        switch (random.nextInt(8)) {
          case 0 ->
              await(
                  replicas(listings)
                      .reclaim(
                          KIND,
                          new Reclaim.Position(new ObjectHash(0, 0), ""),
                          LAST,
                          Listings.at(ticks - 50),
                          TIME));
          case 1 ->
              listings =
                  listings.afterPowerLoss(
                      random.nextBoolean()
                          ? CrashChoice.keepEverything()
                          : CrashChoice.random(random));
          default -> {
            boolean deletes = random.nextInt(3) == 0;
            merge(
                listings,
                IntStream.range(0, 1 + random.nextInt(400))
                    .mapToObj(n -> name(random))
                    .distinct()
                    .map(n -> deletes ? Listings.deleted(n, ticks) : Listings.row(n, ticks, 1))
                    .toList());
          }
        }
        if (random.nextBoolean()) {
          assertBlocksAreTheirRows(listings, span(random), 1 + random.nextInt(10));
        }
      }
      assertBlocksAreTheirRows(listings, RowSpan.ALL, RowTree.FINEST_EDGE);
    } finally {
      listings.close();
    }
  }

  @Test
  void digestsAreThoseOfTheRowsAfterTheyWereReadAmongWrites() throws Exception {
    try (Listings listings = Listings.empty()) {
      merge(listings, List.of(Listings.row("n", 1, 1)));
      Thread writer =
          Thread.ofPlatform()
              .start(
                  () -> {
                    Random random = new Random(7);
                    for (int ticks = 2; ticks < 300; ticks++) {
                      int at = ticks;
                      merge(
                          listings,
                          IntStream.range(0, 20)
                              .mapToObj(n -> Listings.row(name(random), at, n))
                              .toList());
                    }
                  });
      while (writer.isAlive()) {
        blocks(listings, RowSpan.ALL, RowTree.FINEST_EDGE);
      }
      writer.join();
      assertBlocksAreTheirRows(listings, RowSpan.ALL, RowTree.FINEST_EDGE);
    }
  }

  @Test
  void knownDigestsAreToldWhileACommitWaitsForTheDisk() throws Exception {
    CountDownLatch writing = new CountDownLatch(1);
    CountDownLatch synced = new CountDownLatch(1);
    try (Listings listings = Listings.empty();
        ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread::new)) {
      merge(listings, List.of(Listings.row("n", 1, 1)));
      List<RowBlocks.Block> known = blocks(listings, RowSpan.ALL, RowTree.FINEST_EDGE);
      StateHasher hasher = new StateHasher(Listings.KEY, Listings.HASHER);
      ListingTransaction nothing =
          listings.store().read(stored -> new ListingTransaction(stored, hasher, Listings.at(2)));
      RowTrees.Write slow =
          () -> {
            writing.countDown();
            Uninterruptibles.awaitUninterruptibly(synced);
          };
      threads.submit(
          () -> {
            listings.store().trees().commit(slow, nothing, hasher);
            return true;
          });
      writing.await();
      try {
        assertThat(threads.submit(() -> blocks(listings, RowSpan.ALL, RowTree.FINEST_EDGE)))
            .succeedsWithin(Duration.ofSeconds(10))
            .isEqualTo(known);
      } finally {
        synced.countDown();
      }
    }
  }

  @Test
  void oneDifferenceAmongTwoHundredThousandRowsIsFoundByReadingAFewHundred() throws Exception {
    try (Listings ours = Listings.empty();
        Listings theirs = Listings.empty()) {
      for (int from = 0; from < 200_000; from += 20_000) {
        List<ListingRow> rows =
            IntStream.range(from, from + 20_000)
                .mapToObj(n -> Listings.row("n%06d".formatted(n), 1, 1))
                .toList();
        merge(ours, rows);
        merge(theirs, rows);
      }
      assertThat(replicas(ours).head(KIND, ID.hash(), RowSpan.ALL).orElseThrow().large()).isTrue();
      assertThat(differing(ours, theirs)).isEmpty();

      merge(ours, List.of(Listings.row("n123456", 2, 7)));
      long before = ours.store().trees().rowsRead() + theirs.store().trees().rowsRead();
      List<RowSpan> differing = differing(ours, theirs);
      long read = ours.store().trees().rowsRead() + theirs.store().trees().rowsRead() - before;
      assertThat(read).isZero();
      assertThat(differing).hasSize(1);
      RowDigest.Page rows =
          replicas(ours)
              .rows(KIND, ID.hash(), Exchange.all(), differing.getFirst(), 10_000, TIME)
              .orElseThrow();
      assertThat(rows.rows()).hasSizeLessThan(5_000);
      assertThat(rows.rows().stream().map(RowDigest::name)).contains("n123456");
    }
  }

  /// As a replicator looks for them.
  private static List<RowSpan> differing(Listings ours, Listings theirs) throws Exception {
    List<RowSpan> spans = List.of(RowSpan.ALL);
    for (int edge : new int[] {16, 8}) {
      List<RowSpan> closer = new ArrayList<>();
      for (RowSpan span : spans) {
        closer.addAll(
            RowBlocks.compare(
                    new RowBlocks(blocks(ours, span, edge)),
                    new RowBlocks(blocks(theirs, span, edge)),
                    span)
                .differing());
      }
      spans = closer;
    }
    return spans;
  }
}
