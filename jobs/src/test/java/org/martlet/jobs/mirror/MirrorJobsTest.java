package org.martlet.jobs.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.common.protocol.RowClocks.Kind.OBJECT;
import static org.martlet.common.protocol.RowClocks.Kind.TOMBSTONE;
import static org.martlet.jobs.mirror.MemorySides.BUCKET;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.common.mirror.MirrorSettings;
import org.martlet.common.mirror.MirrorStatus;
import org.martlet.common.mirror.MirrorStatus.MirrorState;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.mirror.Upstream;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.common.runtime.Timing;
import org.martlet.common.runtime.Waiting;
import org.martlet.storageservice.MemorySmallObjects;
import org.martlet.storageservice.container.BucketImport;
import org.martlet.storageservice.mirror.Compared;
import org.martlet.storageservice.mirror.MirrorGaps;
import org.martlet.storageservice.mirror.MirrorRefusals;
import org.martlet.storageservice.mirror.MirrorRefusals.Refusals;
import org.martlet.storageservice.mirror.Mirrors.Listed;
import org.martlet.storageservice.mirror.Surplus;

@Tag("slow")
class MirrorJobsTest {
  private volatile Instant now = Instant.parse("2027-01-10T00:00:00Z");
  private final MemorySides sides = new MemorySides();
  private final MemorySmallObjects walks = new MemorySmallObjects();
  private final WalkStore store =
      new WalkStore(
          walks,
          new MirrorGaps(new MemorySmallObjects(), any -> List.of(sides.mirror())),
          new MirrorRefusals(new MemorySmallObjects()),
          Timing.of(() -> now));
  private final MirrorJobs jobs = new MirrorJobs(sides, store, Duration.ofMillis(5));

  @BeforeEach
  void mirrorOldObjects() {
    sendTo(MirrorTarget.Kind.MARTLET);
    sides.listed.add(Listed.of(BUCKET, sides.mirror()));
    List.of("a", "b", "c", "d").forEach(name -> sides.row(name, OBJECT, daysAgo(99).toInstant()));
  }

  @AfterEach
  void close() {
    jobs.close();
  }

  private void sendTo(MirrorTarget.Kind kind) {
    sides.store(
        new Mirror(
            "1".repeat(16),
            0,
            new MirrorTarget(kind, "far", "", "", "b"),
            "2".repeat(16),
            List.of(MirrorRule.forAll(MirrorRule.Option.REMOVALS)),
            daysAgo(0),
            daysAgo(0),
            0,
            false,
            Timestamp.ZERO));
  }

  private Timestamp daysAgo(int days) {
    return Timestamp.of(now.minus(Duration.ofDays(days)));
  }

  /// @return what is sent then
  private List<String> after(int days) throws InterruptedException {
    now = now.plus(Duration.ofDays(days));
    sides.sent.clear();
    for (boolean more = true; more; ) {
      more = false;
      for (Listed listed : jobs.after("")) {
        for (Walker.Work work : jobs.due(listed)) {
          more |= work.task().run();
        }
      }
    }
    return sides.sent.stream().sorted().toList();
  }

  private MirrorStatus status() throws InterruptedException {
    return jobs.reports().of(BUCKET, name -> name).sending().getFirst();
  }

  @Test
  void theFirstWalkSendsWhatExistsAndAnIdleMirrorWritesNothing() throws Exception {
    assertThat(status().state()).isEqualTo(MirrorState.CATCHING_UP);
    assertThat(after(0)).containsExactly("a", "b", "c", "d");
    assertThat(status().state()).isEqualTo(MirrorState.IN_SYNC);
    assertThat(sides.mirror().completeUntil()).isEqualTo(daysAgo(2)).isEqualTo(sides.heldThere);
    byte[] stored = walks.all.firstEntry().getValue();
    assertThat(after(6)).isEmpty();
    assertThat(walks.all.firstEntry().getValue()).isSameAs(stored);
  }

  @Test
  void anIdleMirrorFindsOutThatItsDestinationHasForgottenIt() throws Exception {
    after(0);
    String before = store.gaps().marks(sides.mirror());
    after(1);
    assertThat(store.gaps().marks(sides.mirror())).isEqualTo(before);
    sides.isForgotten = true;
    after(1);
    assertThat(store.gaps().marks(sides.mirror())).isNotEqualTo(before);
  }

  @Test
  void theWeeklyWalkSkipsOldRowsButNotThoseWithLateClocks() throws Exception {
    after(0);
    sides.row("upload", OBJECT, daysAgo(1).toInstant());
    assertThat(after(7)).containsExactly("upload");
    assertThat(after(7)).isEmpty();
  }

  @Test
  void theHoldsStayThroughAnOutageOfAYearAndThenTheRemovalArrives() throws Exception {
    after(0);
    Timestamp held = daysAgo(2);
    sides.isDownAt = name -> true;
    sides.row("a", TOMBSTONE, now);
    after(7);
    after(365);
    assertThat(status().state()).isEqualTo(MirrorState.STUCK);
    assertThat(sides.mirror().completeUntil()).isEqualTo(held).isEqualTo(sides.heldThere);
    sides.isDownAt = name -> false;
    assertThat(after(1)).containsExactly("a");
    assertThat(sides.mirror().completeUntil()).isEqualTo(daysAgo(2));
  }

  @Test
  void aGapBehindAWalkCausesAnotherOne() throws Exception {
    sides.isDownAt = name -> name.compareTo("c") >= 0;
    assertThat(after(0)).containsExactly("a", "b");
    store.gaps().report(Optional.empty());
    sides.isDownAt = name -> false;
    assertThat(after(1)).containsExactly("a", "b", "c", "c", "d", "d");
    store.gaps().report(Optional.of(BUCKET));
    assertThat(status().state()).isEqualTo(MirrorState.CATCHING_UP);
    assertThat(after(0)).hasSize(4);
  }

  @Test
  void aFailingVersionHoldsTheHorizonButNoOtherVersion() throws Exception {
    sides.failing.add("a");
    assertThat(after(0)).containsExactly("b", "c", "d");
    assertThat(status().walk().orElseThrow().waiting()).contains("such as a, version");
    assertThat(sides.mirror().completeUntil()).isEqualTo(Timestamp.ZERO);
    sides.failing.clear();
    assertThat(after(1)).containsExactly("a");
    assertThat(status().state()).isEqualTo(MirrorState.IN_SYNC);
  }

  @Test
  void failuresAndRefusalsBeyondTheirListsAreNotLost() throws Exception {
    List<String> names = IntStream.range(0, 130).mapToObj(i -> "n" + i).toList();
    names.forEach(name -> sides.row(name, OBJECT, daysAgo(99).toInstant()));
    sides.failing.addAll(names);
    after(0);
    assertThat(status().state()).isEqualTo(MirrorState.STUCK);
    sides.failing.clear();
    sides.refused.addAll(names);
    after(1);
    assertThat(status().state()).isEqualTo(MirrorState.INCOMPLETE);
    assertThat(status().refused()).hasSize(100);
    assertThat(status().completeUntil()).isPresent();
    sides.refused.clear();
    assertThat(after(7)).containsAll(names);
    assertThat(status().state()).isEqualTo(MirrorState.IN_SYNC);
  }

  @Test
  void copiesFromAThirdPlaceDoNotSlipBehindTheWalk() throws Exception {
    Inflow third = new Inflow("3".repeat(16), "4".repeat(16), daysAgo(50));
    Timestamp upstream = daysAgo(40);
    sides.settings.set(third.name(), third.text()).set(third.progressName(), upstream.internal());
    after(0);
    assertThat(sides.mirror().completeUntil()).isEqualTo(upstream);
    assertThat(sides.heldThere).as("a circle goes on").isEqualTo(daysAgo(2));
    sides.row("late", TOMBSTONE, daysAgo(60).toInstant());
    assertThat(after(7)).contains("late");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theFirstMirrorOfAChainHoldsAllOthersButACircleGoesOn(boolean isCircle) throws Exception {
    Inflow second = new Inflow("3".repeat(16), "4".repeat(16), daysAgo(50));
    String first = isCircle ? sides.mirror().targetId() : "5".repeat(16);
    sides
        .settings
        .set(second.name(), second.text())
        .set(second.progressName(), daysAgo(3).internal())
        .set(second.upstreamName(), new Upstream(daysAgo(40), List.of(first)).text());
    after(0);
    Upstream expected =
        isCircle
            ? new Upstream(daysAgo(3), List.of(second.bucketId()))
            : new Upstream(daysAgo(40), List.of(second.bucketId(), first));
    assertThat(sides.mirror().completeUntil()).isEqualTo(expected.completeUntil());
    assertThat(sides.toldOfChain).hasValue(expected);
  }

  @ParameterizedTest
  @EnumSource(names = {"S3", "SWIFT"})
  void anotherStoreThatHasLostItsOldestObjectsIsNotInSync(MirrorTarget.Kind kind) throws Exception {
    sendTo(kind);
    after(0);
    sides.sent.remove("a");
    new Probes(sides, store).askBriefly(BUCKET);
    assertThat(status().state())
        .as("one may have been deleted there")
        .isEqualTo(MirrorState.IN_SYNC);

    sides.sent.clear();
    sides.oldestQueued = Optional.of(now);
    new Probes(sides, store).askBriefly(BUCKET);
    sides.oldestQueued = Optional.empty();
    assertThat(store.refusals().of(sides.mirror()).listed())
        .as("they may be on their way")
        .isEmpty();

    assertThat(status().state()).isEqualTo(MirrorState.INCOMPLETE);
    assertThat(status().refused()).map(MirrorFinding::name).containsExactly("a", "b");
    sides.store(sides.mirror().withProgress(1, false, Timestamp.ZERO));
    after(0);
    assertThat(status().state()).isEqualTo(MirrorState.IN_SYNC);
  }

  @Test
  void theWayBackHoldsNothingUpButAnOpenImportDoes() throws Exception {
    Inflow back = new Inflow(sides.mirror().targetId(), "4".repeat(16), daysAgo(50));
    sides.settings.set(back.name(), back.text());
    after(0);
    sides.settings.set(
        ListingAttributes.IMPORT,
        new BucketImport(BucketImport.State.COPYING, "old", "", "b", daysAgo(0), daysAgo(0), false)
            .text());
    after(7);
    assertThat(sides.mirror().completeUntil()).isEqualTo(daysAgo(9));
  }

  @Test
  void aTenantsDeadDestinationIsGivenUpAfterThirtyDaysUntilAResync() throws Exception {
    sendTo(MirrorTarget.Kind.SWIFT);
    sides.isDownAt = name -> true;
    after(0);
    store.gaps().report(sides.mirror());
    after(29);
    assertThat(status().state()).isEqualTo(MirrorState.STUCK);
    after(2);
    assertThat(status().state()).isEqualTo(MirrorState.BROKEN);
    sides.isDownAt = name -> false;
    assertThat(after(8)).isEmpty();
    sides.store(sides.mirror().withProgress(1, false, Timestamp.ZERO));
    assertThat(after(0)).hasSize(4);
  }

  @Test
  void aRefusedRemovalStaysListedWhenItsTombstoneIsGone() throws Exception {
    sides.row("a", TOMBSTONE, now);
    sides.refused.add("a");
    after(0);
    sides.rows.remove("a");
    sides.refused.clear();
    after(30);
    assertThat(status().state()).isEqualTo(MirrorState.INCOMPLETE);
    sides.store(sides.mirror().withProgress(1, false, Timestamp.ZERO));
    after(0);
    assertThat(status().state()).isEqualTo(MirrorState.IN_SYNC);
  }

  @Test
  void newRulesStartTheWalkAgain() throws Exception {
    after(0);
    sides.store(sides.mirror().withRules(sides.mirror().rules(), daysAgo(-1)));
    assertThat(after(1)).hasSize(4);
  }

  @Test
  void anotherProxyGoesOnWhereADeadOneHasStopped() throws Exception {
    sides.isDownAt = name -> name.compareTo("c") >= 0;
    after(0);
    sides.isDownAt = name -> false;
    store.update(
        sides.listed.getFirst(),
        WalkStore.Purpose.SEND,
        old -> old.map(walk -> walk.at(walk.progress(), Optional.empty(), "dead")));
    assertThat(after(0)).isEmpty();
    assertThat(after(1)).containsExactly("c", "d");
  }

  private void limitTo(int days) throws InterruptedException {
    jobs.limit(BUCKET, sides.mirror().id(), daysAgo(days).toInstant());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOutageOrAPauseBeyondTheLimitBreaksTheMirror(boolean isPause) throws Exception {
    after(0);
    sides.isDownAt = name -> !isPause;
    if (isPause) {
      jobs.list().getFirst().pause();
    }
    after(7);
    after(80);
    limitTo(90);
    assertThat(status().state()).isEqualTo(isPause ? MirrorState.PAUSED : MirrorState.STUCK);
    after(11);
    limitTo(90);
    assertThat(status().state()).isEqualTo(MirrorState.BROKEN);
  }

  @Test
  void aMirrorThatOnlyWaitsForAnImportIsNotBrokenAndGoesOnWhenThatIsStopped() throws Exception {
    var open =
        new BucketImport(BucketImport.State.COPYING, "old", "", "b", daysAgo(0), daysAgo(0), false);
    open.settings().forEach(sides.settings::set);
    after(0);
    now = now.plus(Duration.ofDays(100));
    limitTo(90);
    open.in(BucketImport.State.STOPPED).settings().forEach(sides.settings::set);
    after(0);
    assertThat(status().state()).isEqualTo(MirrorState.IN_SYNC);
    assertThat(sides.mirror().completeUntil()).isEqualTo(daysAgo(2));
  }

  private void disableRule(MirrorRule.Option... options) {
    MirrorRule on = MirrorRule.forAll(options);
    var off =
        new MirrorRule(on.id(), false, 0, on.filter(), on.options(), "", "", Map.of(), daysAgo(0));
    sides.store(sides.mirror().withRules(List.of(off.withOrigin(daysAgo(0))), daysAgo(-1)));
  }

  @ParameterizedTest
  @EnumSource(names = {"REMOVALS", "MARKERS"})
  void aDisabledRuleKeepsItsRemovalsForThirtyDays(MirrorRule.Option option) throws Exception {
    after(0);
    Timestamp held = daysAgo(2);
    disableRule(option);
    after(29);
    assertThat(status().state()).isEqualTo(MirrorState.PAUSED);
    assertThat(sides.mirror().completeUntil()).isEqualTo(held);
    after(7);
    assertThat(sides.mirror().completeUntil()).isEqualTo(daysAgo(2));
  }

  @Test
  void rulesThatAreDisabledInTurnsKeepNoTombstoneForLonger() throws Exception {
    for (int turn = 0; turn < 5; turn++) {
      disableRule(MirrorRule.Option.REMOVALS);
      after(20);
    }
    assertThat(sides.mirror().completeUntil()).isEqualTo(daysAgo(32));
  }

  @Test
  void aPauseOutlastsGaps() throws Exception {
    sides.isDownAt = name -> true;
    after(0);
    sides.isDownAt = name -> false;
    String name = jobs.list().getFirst().status().name();
    jobs.find(name).orElseThrow().pause();
    store.gaps().report(sides.mirror());
    assertThat(after(8)).isEmpty();
    assertThat(status().state()).isEqualTo(MirrorState.PAUSED);
    jobs.find(name).orElseThrow().resume();
    assertThat(after(0)).hasSize(4);
  }

  @Test
  void theDestinationOfADeletedBucketIsToldWhenItIsBack() throws Exception {
    after(0);
    MirrorSettings.removal(sides.mirror()).forEach(sides.settings::set);
    sides.isDownAt = name -> true;
    after(1);
    sides.isDownAt = name -> false;
    after(1);
    assertThat(sides.isReleased).isTrue();
    assertThat(jobs.after("")).isEmpty();
  }

  @Test
  void aComparisonNamesWhatIsMissingAndSendsNothing() throws Exception {
    after(0);
    sides.sent.remove("c");
    jobs.resume(() -> 1);
    jobs.verify(BUCKET, sides.mirror());
    Waiting.await("its end", () -> jobs.verification(BUCKET, sides.mirror()).orElseThrow().done());
    assertThat(jobs.verification(BUCKET, sides.mirror()).orElseThrow().findings())
        .extracting(MirrorFinding::name)
        .containsExactly("c");
    assertThat(sides.sent).hasSize(3);
  }

  @Test
  void whatAComparisonMissesStaysInTheStatusUntilAnOperatorActs() throws Exception {
    compareWithALoss();
    after(7);
    assertThat(status().state()).isEqualTo(MirrorState.INCOMPLETE);
    sides.store(sides.mirror().withProgress(1, false, Timestamp.ZERO));
    assertThat(status().differences()).as("after a resync").isZero();

    compareWithALoss();
    jobs.retry(BUCKET, sides.mirror());
    assertThat(status().differences()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 130})
  void aComparisonTellsABacklogFromALoss(int backlog) throws Exception {
    after(0);
    sides.sent.remove("c");
    List<String> queued = IntStream.range(0, backlog).mapToObj(i -> "n" + i).toList();
    queued.forEach(name -> sides.row(name, OBJECT, now));
    sides.oldestQueued = Optional.of(now);
    assertThat(verify().waiting()).contains("on their way");

    sides.sent.addAll(queued);
    // Clients go on writing.
    sides.oldestQueued = Optional.of(now.plusSeconds(1));
    assertThat(verify().findings()).extracting(MirrorFinding::name).containsExactly("c");
    assertThat(status().differences()).isOne();
  }

  @Test
  void aComparisonWaitsForAWalkThatCatchesUp() throws Exception {
    sides.isDownAt = name -> true;
    after(0);
    store.update(
        sides.listed.getFirst(),
        WalkStore.Purpose.SEND,
        old -> old.map(walk -> walk.at(walk.progress(), Optional.empty(), "another")));
    assertThat(verify().waiting()).contains("on their way");

    sides.sent.addAll(sides.rows.keySet());
    assertThat(verify().done()).isTrue();
    assertThat(status().differences()).isZero();
  }

  private static Surplus.Found there(String name, Compared.Kind kind) {
    return new Surplus.Found(name, "1799539200.00000", new Compared(kind, ""));
  }

  @Test
  void aRowOfTheDestinationThatCannotBeComparedIsNamed() throws Exception {
    after(0);
    sides.surplus.add(there("unreadable", Compared.Kind.DIFFERENT));
    assertThat(verify().findings()).extracting(MirrorFinding::name).containsExactly("unreadable");
  }

  @Test
  void aComparisonGoesOnWithItsReportInARecordThatEarlierReleasesRead() throws Exception {
    after(0);
    sides.surplus.add(there("x", Compared.Kind.CHANGED_THERE));
    sides.surplus.add(there("y", Compared.Kind.LEFT_OUT));
    sides.isDownAt = "y"::equals;
    assertThat(verify().done()).isFalse();
    // The last heartbeats of that proxy were lost.
    store.update(
        sides.listed.getFirst(),
        WalkStore.Purpose.VERIFY,
        old ->
            old.map(
                walk ->
                    walk.at(
                        WalkProgress.START.in(WalkProgress.Phase.LISTING), walk.waiting(), "")));
    sides.isDownAt = name -> false;
    assertThat(verify())
        .extracting(
            Verification::seen,
            Verification::changedThere,
            Verification::leftOut,
            Verification::pages)
        .containsExactly(4L, 1L, 1L, 2);
    byte[] stored = walks.all.get("verify/" + sides.listed.getFirst().name());
    assertThat(Json.MAPPER.readTree(stored).get("progress").propertyNames())
        .containsExactly("phase", "name", "version", "seen", "changed", "unlisted", "findings");
  }

  /// Returns when the comparison is done, or waits.
  private Verification verify() throws Exception {
    try (var proxy = new MirrorJobs(sides, store, Duration.ofMillis(5))) {
      proxy.resume(() -> 1);
      proxy.verify(BUCKET, sides.mirror());
      Waiting.await(
          "its end",
          () ->
              jobs.verification(BUCKET, sides.mirror())
                  .filter(state -> state.done() || !state.waiting().isEmpty())
                  .isPresent());
      return jobs.verification(BUCKET, sides.mirror()).orElseThrow();
    }
  }

  private void compareWithALoss() throws Exception {
    after(0);
    sides.sent.remove("c");
    verify();
    assertThat(status().differences()).isOne();
  }

  @Test
  void aRemoteThatHangsLeavesRoomForOthers() throws Exception {
    CountDownLatch served = new CountDownLatch(1);
    try (Turns turns = new Turns()) {
      for (int i = 0; i < 50; i++) {
        turns.offer(
            new Walker.Work("walk" + i, "dead", () -> served.await(1, TimeUnit.HOURS)), () -> {});
      }
      turns.offer(new Walker.Work("other", "alive", () -> true), served::countDown);
      assertThat(served.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Test
  void storedRecordsAreRead() throws Exception {
    assertThat(Golden.roundTrip("mirror-walk", MirrorWalk.class).isMidway()).isTrue();
    assertThat(Golden.roundTrip("mirror-refusals", Refusals.class).listed()).hasSize(1);
  }
}
