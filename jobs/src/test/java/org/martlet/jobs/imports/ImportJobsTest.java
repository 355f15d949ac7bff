package org.martlet.jobs.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.common.job.JobStatus.State;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.imports.Limits.LimitChange;
import org.martlet.remote.MemorySource;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.container.Failure;

@Tag("slow")
class ImportJobsTest {
  private static final Instant OLD = Instant.parse("2020-01-02T03:04:05Z");
  private final MemorySmallObjects objects = new MemorySmallObjects();
  private final MemorySides sides = new MemorySides();
  private final List<ImportJobs> proxies = new ArrayList<>();

  /// Stands still unless a test moves it, so no worker counts as dead by accident.
  private volatile Instant now = OLD;

  private final ImportJobs operator = jobs();
  private final RemoteImport old = operator.from("old");

  private ImportJobs jobs() {
    return new ImportJobs(objects, sides, Timing.of(() -> now), Duration.ofMillis(20));
  }

  private void startProxy() {
    proxies.add(jobs());
    proxies.getLast().resume(() -> 1);
  }

  @BeforeEach
  void start() {
    startProxy();
  }

  @AfterEach
  void stop() {
    proxies.forEach(ImportJobs::close);
  }

  private void fill(String bucket, int names) throws InterruptedException {
    sides.source.bucket(bucket);
    IntStream.range(0, names).forEach(n -> put(bucket, "n" + (100_000 + n), "null", 1));
    old.open(List.of(new BucketPair("", bucket, "AUTH_a", bucket)), BucketImport.State.COPYING);
  }

  private MemorySource.Stored put(String bucket, String name, String id, int bytes) {
    return sides.source.bucket(bucket).put(name, id, OLD, new byte[bytes]);
  }

  private void begin(Purpose purpose) throws InterruptedException {
    old.start(purpose, Selection.ALL, LimitChange.NONE);
  }

  private ImportStatus status() throws InterruptedException {
    return old.status().orElseThrow();
  }

  private ImportStatus end() throws InterruptedException {
    Waiting.await("the end", () -> status().hasEnded());
    return status();
  }

  private ImportStatus pass(Purpose purpose) throws InterruptedException {
    begin(purpose);
    return end();
  }

  private void letTimePassUntil(Duration step, Callable<Boolean> condition) {
    Waiting.await(
        "progress",
        () -> {
          now = now.plus(step);
          return condition.call();
        });
  }

  private ListedJob listed() throws InterruptedException {
    return operator.find("import/old").orElseThrow();
  }

  private List<Finding> report() throws InterruptedException {
    List<Finding> all = new ArrayList<>();
    for (Optional<Long> next = Optional.of(0L); next.isPresent(); ) {
      var page = old.report(status().pass(), next.get());
      all.addAll(page.findings());
      next = page.next();
    }
    return all;
  }

  private static Selection only(String bucket) {
    return new Selection("", List.of(bucket));
  }

  @Test
  void anObjectCostsOneRequestAndARepeatedRunOnlyListings() throws Exception {
    fill("big", 3000);
    assertThat(pass(Purpose.COPY).tally().copied().objects()).isEqualTo(3000);
    assertThat(sides.source.requests.getAndSet(0)).isBetween(3000, 3010);
    assertThat(sides.comparisons).hasValue(0);

    put("big", "n101500", "null", 2);
    put("big", "z", "null", 1);
    sides.listings.set(0);
    assertThat(pass(Purpose.COPY).tally().seen().objects()).isEqualTo(3001);
    assertThat(sides.copies).hasValue(3002);
    assertThat(sides.source.requests).hasValueLessThan(12);
    assertThat(sides.listings).hasValueLessThan(16);
  }

  @Test
  void rangesSpanSmallBucketsAndNeverCutAName() throws Exception {
    for (int n = 0; n < 300; n++) {
      fill("b" + n, n % 3);
    }
    IntStream.range(0, 1100).forEach(n -> put("b2", "long", "v" + n, 1));
    IntStream.range(0, 1400).forEach(n -> put("b5", "short" + n / 7, "v" + n, 1));
    assertThat(pass(Purpose.COPY).tally().seen().objects())
        .isEqualTo(2800)
        .isEqualTo(sides.versions());
    assertThat(sides.copies).hasValue(501);
    assertThat(
            new ImportStore(objects, "old", () -> now).job().read().orElseThrow().count().ranges())
        .isLessThan(12);
    sides.comparisons.set(0);
    assertThat(pass(Purpose.VERIFY).state()).isEqualTo(State.DONE);
    assertThat(sides.comparisons).hasValue(2800);
  }

  @Test
  void proxiesShareOneBucketAndTakeOverFromKilledOnes() throws Exception {
    Semaphore allowed = new Semaphore(0);
    sides.beforeCopy = name -> allowed.acquire();
    fill("big", 4000);
    startProxy();
    begin(Purpose.COPY);
    Waiting.await("both at work", () -> sides.copies.get() >= 32 && status().proxies() == 2);
    assertThat(sides.copies).hasValue(32);
    for (int kill = 1; kill <= 4; kill++) {
      int copied = kill * 700;
      allowed.release(700);
      letTimePassUntil(Duration.ofMillis(50), () -> sides.copies.get() >= copied);
      proxies.removeFirst().close();
      startProxy();
    }
    allowed.release(100_000);
    letTimePassUntil(Duration.ofMillis(50), () -> status().hasEnded());
    assertThat(status().tally().seen().objects()).isEqualTo(4000).isEqualTo(sides.versions());
    assertThat(status().state()).isEqualTo(State.DONE);
  }

  @Test
  void aCutThatWasStoredButNotCountedLeavesNoGap() throws Exception {
    proxies.removeFirst().close();
    fill("big", 1200);
    begin(Purpose.COPY);
    new ImportStore(objects, "old", () -> now)
        .range(status().pass(), 0)
        .snapshot()
        .replace(
            NameRange.of(
                Position.START,
                Optional.of(new Position("AUTH_a/big", "n100009")),
                new Amount(10, 10)));
    startProxy();
    assertThat(end().tally().seen().objects()).isEqualTo(1200).isEqualTo(sides.versions());
  }

  @Test
  void aLongTransferHoldsUpNoOtherRange() throws Exception {
    CountDownLatch slow = new CountDownLatch(1);
    sides.beforeCopy =
        name -> {
          if (name.equals("n100000")) {
            slow.await();
          }
        };
    fill("big", 2500);
    begin(Purpose.COPY);
    Waiting.await("all others", () -> sides.versions() == 2499);
    assertThat(status().hasEnded()).isFalse();
    assertThatThrownBy(() -> begin(Purpose.VERIFY)).hasMessageContaining("has not ended");
    slow.countDown();
    assertThat(end().state()).isEqualTo(State.DONE);
  }

  @Test
  void failuresAreNamedAndTriedAgainByTheNextRun() throws Exception {
    fill("a", 20);
    fill("gone", 0);
    sides.source.removeBucket("gone");
    var secret = put("a", "secret", "null", 1);
    secret.unreadable = true;
    sides.beforeCopy =
        name -> {
          if (name.equals("n100003")) {
            throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "500");
          }
        };
    assertThat(pass(Purpose.COPY).state()).isEqualTo(State.FAILED);
    assertThat(report())
        .map(one -> one.bucket() + "/" + one.name())
        .containsExactly("AUTH_a/a/n100003", "AUTH_a/a/secret", "AUTH_a/gone/");

    secret.unreadable = false;
    sides.beforeCopy = name -> {};
    old.cancel(only("gone"), "");
    listed().resume();
    assertThat(end().tally().copied().objects()).isEqualTo(2);
    assertThat(report()).isEmpty();
  }

  @Test
  void aListingThatIsNeverUnderstoodFailsItsBucket() throws Exception {
    fill("a", 10);
    sides.source.beforeRequest =
        () -> {
          throw new SourceFault(SourceFault.Kind.NOT_UNDERSTOOD, "out of order");
        };
    assertThat(pass(Purpose.COPY).state()).isEqualTo(State.FAILED);
    assertThat(report()).map(one -> one.bucket()).containsExactly("AUTH_a/a");
  }

  @Test
  void anOutageOrAFullClusterMakesItWaitAndFailsNoName() throws Exception {
    fill("a", 100);
    sides.beforeCopy =
        name ->
            sides.source.beforeRequest =
                () -> {
                  throw new SourceFault(SourceFault.Kind.UNAVAILABLE, "it is down");
                };
    begin(Purpose.COPY);
    Waiting.await("the outage", () -> listed().status().note().contains("it is down"));
    sides.beforeCopy =
        name -> {
          throw new Failure(Failure.Kind.FULL, "no room");
        };
    Waiting.await(
        "the full cluster",
        () -> {
          sides.source.beforeRequest = () -> {};
          return status().waiting().equals("no room");
        });
    sides.beforeCopy = name -> {};
    assertThat(end().state()).isEqualTo(State.DONE);
    assertThat(sides.versions()).isEqualTo(100);
  }

  @Test
  void itKeepsItsRateEstimatesTheEndAndPauses() throws Exception {
    fill("a", 0);
    IntStream.range(0, 40).forEach(n -> put("a", "n" + n, "null", 512 << 10));
    old.start(
        Purpose.COPY,
        Selection.ALL,
        new LimitChange(Optional.empty(), Optional.of(1L << 20), Optional.empty()));
    letTimePassUntil(Duration.ofMillis(250), () -> status().secondsLeft().isPresent());
    assertThat(sides.versions())
        .isLessThanOrEqualTo(2 + Duration.between(OLD, now).toMillis() / 500);
    listed().pause();
    var range = new ImportStore(objects, "old", () -> now).range(status().pass(), 0);
    Waiting.await("the range's return", () -> range.read().orElseThrow().worker().isEmpty());
    listed().limit(new Rate(0L, 0L, null));
    assertThat(listed().status().state()).isEqualTo(State.PAUSED);
    assertThat(sides.versions()).isLessThan(40);
    listed().resume();
    assertThat(end().state()).isEqualTo(State.DONE);
    assertThat(sides.versions()).isEqualTo(40);
  }

  @Test
  void finishNeedsACleanVerificationOfTheSameBuckets() throws Exception {
    fill("a", 3);
    fill("b", 1);
    pass(Purpose.COPY);
    sides.hollow.add("n100002");
    pass(Purpose.VERIFY);
    assertThatThrownBy(() -> old.finish(Selection.ALL, "")).hasMessageContaining("missing");
    pass(Purpose.COPY);
    old.start(Purpose.VERIFY, only("a"), LimitChange.NONE);
    end();
    assertThatThrownBy(() -> old.finish(Selection.ALL, "")).hasMessageContaining("Verify");
    assertThat(old.finish(only("a"), "").buckets()).hasSize(1);
    pass(Purpose.VERIFY);
    fill("c", 0);
    assertThatThrownBy(() -> old.finish(Selection.ALL, "")).hasMessageContaining("Verify");
    assertThat(operator.useOf("old")).hasValue("the import of AUTH_a/b");
    pass(Purpose.VERIFY);
    old.finish(Selection.ALL, "");
    assertThat(operator.useOf("old")).isEmpty();
    Waiting.await(
        "the removal of the records", () -> status().hasEnded() && objects.all.size() == 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"VERIFY", "VERIFY_BYTES"})
  void noLighterVerificationPassesWhatAComparisonOfBytesHasFound(Purpose first) throws Exception {
    fill("a", 3);
    fill("b", 1);
    pass(Purpose.COPY);
    sides.damaged.add("n100002");
    if (first == Purpose.VERIFY) {
      sides.sampled.add("n100002");
    }
    assertThat(pass(first).state()).isEqualTo(State.FAILED);

    pass(Purpose.COPY);
    old.start(Purpose.VERIFY, only("b"), LimitChange.NONE);
    assertThat(end().state()).isEqualTo(State.DONE);
    assertThat(pass(Purpose.VERIFY).state()).isEqualTo(State.FAILED);
    assertThatThrownBy(() -> old.finish(Selection.ALL, "")).hasMessageContaining("differ");

    sides.damaged.clear();
    assertThat(pass(Purpose.VERIFY).tally().notes())
        .singleElement()
        .asString()
        .contains("All bytes");
    assertThat(pass(Purpose.VERIFY).tally().notes()).isEmpty();
    assertThat(old.finish(Selection.ALL, "").buckets()).hasSize(2);
  }

  @Test
  void aRepeatedRunLooksBehindTheRowsOfMultipartObjects() throws Exception {
    fill("a", 3);
    put("a", "parts", "null", 2).inParts(1, 1);
    pass(Purpose.COPY);
    assertThat(sides.repairs).isEmpty();

    pass(Purpose.COPY);

    assertThat(sides.repairs).containsExactly("parts");
    assertThat(sides.copies).hasValue(4);
  }

  @Test
  void aRepairAfterTheEndAddsNoObjectAndLeavesOnlyItsJob() throws Exception {
    fill("a", 3);
    put("a", "parts", "null", 2).inParts(1, 1);
    put("a", "long", "oldest", 2).inParts(1, 1);
    IntStream.range(0, 1100).forEach(n -> put("a", "long", "v" + n, 1));
    old.cancel(Selection.ALL, "");

    old.repair(List.of(new BucketPair("", "a", "AUTH_a", "a")));
    assertThatThrownBy(() -> begin(Purpose.VERIFY)).hasMessageContaining("No such bucket");
    assertThat(pass(Purpose.COPY).activity()).isEqualTo("repaired");

    assertThat(sides.repairs).containsExactlyInAnyOrder("parts", "long");
    assertThat(sides.copies).hasValue(0);
    assertThat(operator.useOf("old")).isEmpty();
    Waiting.await("the removal of the records", () -> objects.all.size() == 1);
  }

  @Test
  void anAttachedBucketIsCopiedOnlyAfterItsStart() throws Exception {
    put("a", "name", "null", 1);
    old.open(List.of(new BucketPair("", "a", "AUTH_a", "a")), BucketImport.State.ATTACHED);
    assertThatThrownBy(() -> fill("a", 0)).hasMessageContaining("import start");
    assertThat(pass(Purpose.COPY).tally().copied().objects()).isZero();
    assertThat(pass(Purpose.VERIFY).state()).isEqualTo(State.FAILED);
    old.allowWrites(Selection.ALL, "");
    assertThat(pass(Purpose.COPY).tally().copied().objects()).isOne();
  }

  @Test
  void aVerificationNamesTheSourcesOtherBuckets() throws Exception {
    fill("a", 0);
    fill("earlier", 0);
    pass(Purpose.VERIFY);
    old.finish(only("earlier"), "");
    sides.source.bucket("late");
    assertThat(pass(Purpose.VERIFY).tally().notes())
        .singleElement()
        .asString()
        .endsWith(": AUTH_a/late");
  }

  @Test
  void recordsStaySmallWhateverIsMissing() throws Exception {
    fill("a", 10_000);
    assertThat(pass(Purpose.VERIFY).tally().problems()).isEqualTo(10_000);
    assertThat(report()).map(Finding::name).hasSize(10_000).isSorted();
    assertThat(objects.all.get("job/old")).hasSizeLessThan(2000);
    List<Finding> awkward =
        IntStream.range(0, 200)
            .mapToObj(n -> new Finding(Finding.Kind.FAILED, "a/b", n + "\1".repeat(5000), "", ""))
            .toList();
    assertThat(Json.bytes(NameRange.page(awkward))).hasSizeLessThan(ImportStore.MAX_BYTES);
  }

  @Test
  void storedRecordsKeepTheirBytes() {
    assertThat(Golden.roundTrip("import-job", ImportJob.class).hasWork()).isTrue();
    assertThat(Golden.roundTrip("import-job-content", ImportJob.class).pass().checksContent())
        .isTrue();
    assertThat(Golden.roundTrip("import-range", NameRange.class).isRunning()).isTrue();
  }

  @Test
  void eachLeftoverIsNamedOnceAcrossRangesPagesAndBuckets() throws Exception {
    fill("big", 3000);
    fill("emptied", 1);
    pass(Purpose.COPY);
    List<String> deleted = new ArrayList<>();
    IntStream.range(0, 3000).filter(n -> n % 3 != 1).forEach(n -> deleted.add("n" + (100_000 + n)));
    deleted.removeIf(
        name ->
            name.compareTo("n100500") > 0 && name.compareTo("n102400") < 0 && !name.endsWith("0"));
    deleted.forEach(name -> sides.source.bucket("big").remove(name, "null"));
    sides.source.bucket("emptied").remove("n100000", "null");
    deleted.add("n100000");

    assertThat(pass(Purpose.VERIFY).tally().leftovers()).isEqualTo(deleted.size());
    assertThat(status().state()).isEqualTo(State.DONE);
    assertThat(report()).map(Finding::name).containsExactlyInAnyOrderElementsOf(deleted);
  }

  @Test
  @Timeout(60)
  void aFollowerHearsOfTheEndWithoutWaitingForABeat() throws Exception {
    proxies.removeFirst().close();
    fill("few", 20);
    try (ImportJobs slow =
        new ImportJobs(objects, sides, Timing.of(() -> now), Duration.ofHours(1))) {
      slow.resume(() -> 1);
      slow.from("old").start(Purpose.COPY, Selection.ALL, LimitChange.NONE);
      slow.awaitEnd("old");
      assertThat(status().state()).isEqualTo(State.DONE);
      slow.awaitEnd("old");
    }
  }

  @Test
  void unservedObjectsAreNamedAndHideNoProblem() throws Exception {
    fill("b", 50);
    pass(Purpose.COPY);
    IntStream.range(0, 49).forEach(n -> sides.unserved.add("n" + (100_000 + n)));
    assertThat(pass(Purpose.VERIFY).state()).isEqualTo(State.DONE);
    assertThat(status().tally().unserved()).isEqualTo(49);
    assertThat(report()).map(Finding::name).containsExactlyInAnyOrderElementsOf(sides.unserved);

    sides.hollow.add("n100049");
    assertThat(pass(Purpose.VERIFY).tally().findings().getFirst().name()).isEqualTo("n100049");
  }

  @Test
  void aRunNamesLeftoversAndRemovesThemOnlyWhereItWasAsked() throws Exception {
    fill("a", 1500);
    fill("b", 1);
    pass(Purpose.COPY);
    IntStream.range(0, 1500)
        .forEach(n -> sides.source.bucket("a").remove("n" + (100_000 + n), "null"));
    sides.source.bucket("b").remove("n100000", "null");

    assertThat(pass(Purpose.COPY).tally().leftovers()).isEqualTo(1501);
    assertThat(report()).as("more than a page of one range").doesNotHaveDuplicates().hasSize(1501);

    proxies.removeFirst().close();
    begin(Purpose.COPY);
    old.start(Purpose.COPY, only("b"), LimitChange.NONE, true);
    startProxy();
    assertThat(end().tally().removed()).isOne();
    assertThat(status().tally().leftovers()).isEqualTo(1500);
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_UNDERSTOOD", "REFUSED"})
  void whatIsRemovedBeforeARetryOrAFailureIsNamed(SourceFault.Kind kind) throws Exception {
    fill("a", 1);
    pass(Purpose.COPY);
    sides.source.bucket("a").remove("n100000", "null");
    sides.afterRemoval =
        name -> {
          throw new SourceFault(kind, "no");
        };

    old.start(Purpose.COPY, Selection.ALL, LimitChange.NONE, true);

    assertThat(end().tally().removed()).isOne();
    assertThat(status().tally().problems()).isEqualTo(kind == SourceFault.Kind.REFUSED ? 1 : 0);
    assertThat(report()).map(Finding::kind).containsOnlyOnce(Finding.Kind.REMOVED);
  }

  @Test
  void aStoppedBucketFailsOnceAndStopsNoOther() throws Exception {
    fill("a", 1);
    fill("b's", 1200);
    fill("c", 1);
    sides.change(ObjectPath.container("AUTH_a", "b's"), BucketImport.State.STOPPED);

    old.allowWrites(Selection.ALL, "");

    assertThat(pass(Purpose.COPY).tally().copied().objects()).isEqualTo(2);
    assertThat(report())
        .singleElement()
        .extracting(Finding::detail)
        .asString()
        .contains("martlet import cancel old --account AUTH_a --bucket 'b'\\''s'");
  }

  @Test
  void removedVersionsAreFoundAtTheEndsOfPages() throws Exception {
    fill("a", 0);
    IntStream.range(0, 1400).forEach(n -> put("a", "short" + n / 7, "v" + n, 1));
    IntStream.range(0, 1100).forEach(n -> put("a", "long", "v" + n, 1));
    pass(Purpose.COPY);
    IntStream.range(0, 200).forEach(n -> sides.source.bucket("a").remove("short" + n, "v" + n * 7));
    sides.source.bucket("a").remove("long", "v0");

    assertThat(pass(Purpose.VERIFY).tally().leftovers()).isEqualTo(201);
  }

  @Test
  void anUnlistedNameThatAClientHasReadIsMissedAndCopied() throws Exception {
    fill("a", 2);
    pass(Purpose.COPY);
    put("a", "n100000/below", "null", 1).unlisted = true;
    sides.readThrough.addAll(List.of("n100000/below", "n100001", "deleted/since"));

    assertThat(pass(Purpose.VERIFY).tally().problems()).isOne();
    assertThat(pass(Purpose.COPY).tally().copied().objects()).isOne();
    assertThat(pass(Purpose.VERIFY).state()).isEqualTo(State.DONE);
    assertThat(status().tally().seen().objects()).isEqualTo(3);
  }
}
