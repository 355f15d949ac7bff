package org.martlet.containerserver.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.containerserver.listing.Listings.at;
import static org.martlet.containerserver.listing.Listings.await;
import static org.martlet.containerserver.listing.Listings.container;

import com.google.common.base.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.disk.CrashDisk;
import org.martlet.common.disk.PowerSwitch;
import org.martlet.common.kv.InMemoryKeyValues;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.runtime.Waiting;
import org.martlet.containerserver.listing.replica.ListingReplicas;
import org.martlet.containerserver.listing.replica.Reclaim;
import org.martlet.containerserver.listing.row.ListingId;
import org.martlet.containerserver.listing.row.MetadataLimits;
import org.martlet.containerserver.listing.row.Totals;

/// Rows are read before the committer gets them, and no listing waits for the reads of another.
@Tag("slow")
class LookupsTest {
  private static final ListingId HUGE = container("huge");
  private static final ListingId OTHER = container("other");
  private static final ListingStoreConfig CONFIG =
      new ListingStoreConfig(4_000, 1_000, Duration.ofSeconds(20), Duration.ofSeconds(60));

  private final PowerSwitch power = new PowerSwitch();
  private final CrashDisk disk = new CrashDisk(power, Listings.DEVICE);
  private final ColdKeyValues databases = new ColdKeyValues(new InMemoryKeyValues(power));
  private final AtomicLong nanos = new AtomicLong();
  private ListingStore store;

  @BeforeEach
  void open() throws IOException {
    ListingEnvironment usual = Listings.environment();
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos.get();
          }
        };
    ListingEnvironment environment =
        new ListingEnvironment(
            usual.hasher(), usual.digestKey(), usual.clock(), ticker, usual.meters());
    store = ListingStore.open(Listings.DEVICE, disk, databases, CONFIG, environment);
  }

  @AfterEach
  void close() {
    databases.answer();
    store.close();
  }

  private void restart() throws IOException {
    store.close();
    open();
    databases.dropCache();
  }

  private CompletableFuture<?> merge(ListingId id, List<ListingRow> rows) {
    return new Containers(store, MetadataLimits.DEFAULT)
        .merge(List.of(new Containers.Rows(id, rows, OptionalInt.of(0))));
  }

  private static List<ListingRow> rows(int count, IntFunction<ListingRow> row) {
    return IntStream.range(0, count).mapToObj(row).toList();
  }

  private static List<ListingRow> rows(int count) {
    return rows(count, n -> Listings.row("n" + n, 1, 1));
  }

  private static ListingRow version(String name, long ticks) {
    Timestamp clock = at(ticks);
    ListedVersion version = new ListedVersion(clock, Timestamp.ZERO, false);
    return new ListingRow(name, clock, clock, clock, false, 1, "e", "t", 0, version);
  }

  private void awaitHeld(int threads) {
    Waiting.await(threads + " lookups at once", () -> databases.held.get() == threads);
  }

  private static void assertBusy(CompletableFuture<?> change) {
    assertThatThrownBy(() -> await(change))
        .rootCause()
        .isInstanceOfSatisfying(
            ListingFault.class,
            fault -> assertThat(fault.kind()).isEqualTo(ListingFault.Kind.BUSY));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000})
  void theCommitterReadsNoRowOfAColdListing(int count) throws Exception {
    await(merge(HUGE, rows(count / 2)));
    restart();
    await(merge(HUGE, rows(count, n -> Listings.row("n" + n, 2, 3))));
    assertThat(databases.committerGets).hasValue(0);
    assertThat(store.state(HUGE).totals().all())
        .isEqualTo(new Totals.OfPolicy(count, count, 3L * count));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000})
  void theCommitterSeeksForNoVersion(int count) throws Exception {
    await(merge(HUGE, rows(count, n -> version("n" + n, 1))));
    restart();
    await(merge(HUGE, rows(count, n -> version("n" + n, 2))));
    assertThat(databases.committerSeeks).hasValue(0);
  }

  @Test
  void theCommitterReadsNoRowThatItForgets() throws Exception {
    await(merge(HUGE, rows(500, n -> Listings.deleted("n" + n, 1))));
    restart();
    Reclaim.Position first = new Reclaim.Position(HUGE.hash(), "");
    Reclaim.Step step =
        await(
            new ListingReplicas(store, MetadataLimits.DEFAULT)
                .reclaim(HUGE.kind(), first, HUGE.hash(), at(2), Duration.ofSeconds(1)));
    assertThat(step.rows()).isEqualTo(500);
    assertThat(databases.committerGets).hasValue(0);
  }

  @Test
  void aSmallListingInUseGoesStraightToTheCommitter() {
    await(merge(OTHER, rows(10)));
    databases.dropCache();
    await(merge(OTHER, List.of(Listings.row("next", 1, 1))));
    assertThat(databases.committerGets).hasPositiveValue();
  }

  @Test
  void shortChangesOfALargeListingGoStraightToTheCommitterUntilItWaitsForTheDisk()
      throws Exception {
    await(merge(HUGE, rows(10_000)));
    restart();
    assertThat(isRehearsed("first", 1)).isTrue();
    assertThat(isRehearsed("warming", Rehearsals.WARM_ROWS)).isTrue();
    assertThat(isRehearsed("warm", 10)).isFalse();
    assertThat(isRehearsed("long", 100)).isTrue();

    databases.hasAllCached = true;
    databases.onRead = () -> nanos.addAndGet(Duration.ofMillis(8).toNanos());
    assertThat(isRehearsed("beside busy processors", 1)).isFalse();

    databases.hasAllCached = false;
    assertThat(isRehearsed("missing", 1)).isFalse();
    for (int n = 0; n < 2 * Rehearsals.WARM_ROWS; n++) {
      assertThat(isRehearsed("cold" + n, 1)).isTrue();
    }
  }

  private boolean isRehearsed(String prefix, int count) {
    databases.committerGets.set(0);
    await(merge(HUGE, rows(count, n -> Listings.row(prefix + "/" + n, 1, 1))));
    return databases.committerGets.get() == 0;
  }

  @Test
  void anotherListingIsChangedWhileTheLookupsOfOneWaitForTheDisk() {
    databases.hold(HUGE);
    CompletableFuture<?> slow = merge(HUGE, rows(1_000));
    awaitHeld(Lookups.THREADS_OF_ONE);
    await(merge(OTHER, rows(100)));
    assertThat(slow).isNotDone();
    assertThat(databases.held).hasValue(Lookups.THREADS_OF_ONE);
    databases.answer();
    await(slow);
  }

  @Test
  void aListingThatFillsItsLineLeavesRoomForOthers() {
    databases.hold(HUGE);
    CompletableFuture<?> slow = merge(HUGE, rows(2_500));
    assertBusy(merge(HUGE, rows(1)));
    await(merge(OTHER, rows(1_000)));
    databases.answer();
    await(slow);
  }

  @Test
  void aChangeIsRefusedIfItsLookupsDoNotBeginInTimeAndFinishedIfTheyHave() throws Exception {
    databases.hold(HUGE);
    CompletableFuture<?> begun = merge(HUGE, rows(200));
    CompletableFuture<?> waiting = merge(HUGE, List.of(Listings.row("late", 1, 1)));
    awaitHeld(Lookups.THREADS_OF_ONE);
    nanos.set(CONFIG.busyAfter().toNanos() + 1);
    store.refuseOverdue();
    assertBusy(waiting);
    assertThat(store.unavailable()).isNull();

    nanos.set(CONFIG.hungAfter().toNanos() + 1);
    assertThat(store.unavailable().kind()).isEqualTo(ListingFault.Kind.HUNG);
    databases.answer();
    await(begun);
    assertThat(store.unavailable()).isNull();
    assertThat(store.state(HUGE).totals().all().rows()).isEqualTo(200);
  }

  @Test
  void aRowThatChangesAfterItsLookupIsReadAgain() throws Exception {
    databases.hold(HUGE);
    CompletableFuture<?> older = merge(HUGE, List.of(Listings.row("a", 1, 1)));
    awaitHeld(1);
    databases.holdNoMore();
    await(merge(HUGE, List.of(Listings.row("b", 1, 10))));
    // The listing is known to be small by now, so this has no lookup that replaces the first.
    await(merge(HUGE, List.of(Listings.row("a", 2, 100))));
    databases.answer();
    await(older);
    assertThat(store.state(HUGE).totals().all()).isEqualTo(new Totals.OfPolicy(2, 2, 110));
  }

  @Test
  void aRowWhoseListingIsDroppedAfterItsLookupIsStoredAnew() throws Exception {
    await(merge(HUGE, rows(1)));
    restart();
    databases.hold(HUGE);
    CompletableFuture<?> again = merge(HUGE, rows(1));
    awaitHeld(1);
    databases.holdNoMore();
    await(
        new ListingReplicas(store, MetadataLimits.DEFAULT)
            .drop(HUGE.kind(), HUGE.hash(), store.state(HUGE).totals().digest()));
    databases.answer();
    await(again);
    assertThat(store.state(HUGE).totals().all().rows()).isEqualTo(1);
  }

  @Test
  void changesOfTheSameRowsAtOnceComeToTheSameAsOneByOne() throws Exception {
    Random random = new Random(54);
    try (Listings inTurn = Listings.empty()) {
      List<List<ListingRow>> changes = new ArrayList<>();
      changes.add(rows(10_000));
      for (int n = 0; n < 240; n++) {
        changes.add(rows(1 + random.nextInt(40), any -> anyRow(random)));
      }
      await(merge(HUGE, changes.getFirst()));
      restart();
      for (int from = 1; from < changes.size(); from += 30) {
        changes.subList(from, from + 30).stream()
            .map(rows -> merge(HUGE, rows))
            .toList()
            .forEach(Listings::await);
      }
      for (List<ListingRow> rows : changes) {
        await(
            inTurn.containers().merge(List.of(new Containers.Rows(HUGE, rows, OptionalInt.of(0)))));
      }
      Totals expected = inTurn.store().state(HUGE).totals();
      assertThat(store.state(HUGE).totals().all()).isEqualTo(expected.all());
      assertThat(store.state(HUGE).totals().digest()).isEqualTo(expected.digest());
    }
  }

  private static ListingRow anyRow(Random random) {
    String name = "n" + random.nextInt(300);
    int ticks = 2 + random.nextInt(1_000);
    return switch (random.nextInt(3)) {
      case 0 -> Listings.deleted(name, ticks);
      case 1 -> version(name, ticks);
      default -> Listings.row(name, ticks, ticks);
    };
  }

  @Test
  void closingCommitsTheChangesThatWaitForLookups() throws Exception {
    CompletableFuture<?> change = merge(HUGE, rows(2_000));
    restart();
    assertThat(change).isCompleted();
    assertThat(store.state(HUGE).totals().all().rows()).isEqualTo(2_000);
  }
}
