package org.martlet.replicator.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.BodyReferences.Verdict;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.Departure;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.sweep.HandoverReports.Report;

@Tag("slow")
class SweeperTest extends SweepCase {
  @Test
  void aDeletedBodyGoesEverywhereAfterTheGrace() {
    deleted();
    assertThat(after(64)).isEqualTo(3);
    assertThat(sweeper.figures().left()).isOne();
    assertThat(after(2)).isZero();
    assertThat(local.notes).isEmpty();
    assertThat(sweeper.figures()).isEqualTo(new Sweeper.Figures(1, 0, 0, Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void onePrimaryThatDoesNotDenyInTheSecondRoundKeepsABody(int primary) {
    BodyName named = deleted();
    BodyName unsure = deleted();
    after(30);
    devices.get(primary).verdicts.putAll(Map.of(named, Verdict.NAMED, unsure, Verdict.UNSURE));
    assertThat(after(2 * HOUR)).isEqualTo(6);
  }

  @Test
  void aDenialInTheSecondRoundAloneIsNotEnough() {
    deleted();
    devices.get(1).verdicts.put(deleted(), Verdict.NAMED);
    after(60);
    devices.get(1).verdicts.clear();
    assertThat(after(59)).isEqualTo(3);
    assertThat(after(2 * MINUTE)).isZero();
  }

  @Test
  void nothingGoesWhileAPrimaryOfTheRecordIsAway() {
    deleted();
    devices.get(2).away = true;
    assertThat(after(5 * HOUR)).isEqualTo(3);
    assertThat(sweeper.figures().left()).isPositive();
    devices.get(2).away = false;
    assertThat(after(3 * MINUTE)).isZero();
  }

  @Test
  void nothingGoesWhileRecordsMove() {
    deleted();
    after(MINUTE);
    devices.get(2).whenAsked = () -> records.replace(ring(2, 0, 1, 3));
    assertThat(after(HOUR)).isEqualTo(3);
    records.settled(records.previous());
    reports.put(6200, new Report(2, ALL, Set.of(), Set.of()));
    assertThat(after(2 * MINUTE)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ring", "disk", "reopened", "clock"})
  void aChangeBetweenTheRoundsNeverShortensTheGrace(String change) {
    deleted();
    after(change.equals("clock") ? 6 : 50);
    switch (change) {
      case "ring" -> {
        records.replace(ring(1, 0, 1, 3));
        records.settled(records.previous());
      }
      case "disk" -> devices.get(1).since = wall.instant();
      case "clock" -> wall.advance(Duration.ofDays(1));
      default -> {
        close.run();
        sweeper.add(local, local, ScanNotes.NONE, probations(), List.of(0));
      }
    }
    assertThat(after(58)).isEqualTo(3);
    assertThat(after(2 * MINUTE)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"moving", "offline", "old ring", "silent", "removed", "unreadable"})
  void newPrimariesAreNotBelievedWhileAnotherDeviceMayHaveTheRecord(String other) {
    local.verdicts.put(withoutNote(), Verdict.NAMED);
    after(10 * MINUTE);
    records.replace(ring(2, 3, 4));
    records.settled(records.previous());
    switch (other) {
      case "moving" -> reports.put(6200, new Report(2, ALL, Set.of("d9"), Set.of()));
      case "offline" -> reports.put(6200, new Report(2, Set.of("d3", "d4"), Set.of(), Set.of()));
      case "silent" -> reports.clear();
      case "removed" -> {
        reports.put(6200, new Report(2, ALL, Set.of(), Set.of(new Endpoint("127.0.0.1", 6201))));
        reports.put(6201, new Report(2, Set.of(), Set.of("d9"), Set.of()));
      }
      case "unreadable" -> {
        reports.put(6200, new Report(2, ALL, Set.of(), Set.of(new Endpoint("127.0.0.1", 6201))));
        unreadable.add(6201);
      }
      default -> {}
    }
    assertThat(after(5 * HOUR)).isEqualTo(3);
    unreadable.clear();
    reports.put(6200, new Report(2, ALL, Set.of(), Set.of()));
    reports.remove(6201);
    assertThat(after(70 * MINUTE)).isEqualTo(2);
  }

  /// The new primaries have seen one version of the body deleted, and lack the other.
  @Test
  void notesProveNothingWhileAnotherVersionOfTheBodyMayBeOnItsWay() {
    BodyName body = deleted();
    seenReplaced(body);
    records.replace(ring(2, 0, 3, 4));
    records.settled(records.previous());
    records.replace(ring(3, 0, 1, 2));
    records.settled(records.previous());
    reports.put(6200, new Report(3, Set.of("d0", "d1", "d2"), Set.of("d3", "d4"), Set.of()));

    assertThat(after(5 * HOUR)).isEqualTo(3);
  }

  /// No server of the ring has ever seen the servers that have the records.
  @ParameterizedTest
  @ValueSource(strings = {"moving", "old ring", "silent", "unreadable"})
  void aRingThatReplacesAllPrimariesCostsNoBody(String former) {
    BodyName body = withoutNote();
    replaceAllAfter(departure(6201), departure(6202), departure(6203));
    for (int port = 6201; port <= 6203; port++) {
      switch (former) {
        case "moving" -> reports.put(port, new Report(2, Set.of(), Set.of("d9"), Set.of()));
        case "old ring" -> reports.put(port, new Report(1, Set.of("d9"), Set.of(), Set.of()));
        case "unreadable" -> unreadable.add(port);
        default -> {}
      }
    }
    assertThat(after(former.equals("silent") ? 3 * HOUR : 9 * HOUR)).isEqualTo(3);
    unreadable.clear();

    devices.forEach(device -> device.verdicts.put(body, Verdict.NAMED));
    reports.put(6201, new Report(2, Set.of("d9"), Set.of(), Set.of()));
    reports.put(6202, new Report(2, Set.of("d9"), Set.of(), Set.of()));
    seenReplaced(deleted());
    assertThat(after(3 * MINUTE)).isEqualTo(3);
    assertThat(local.fragments).containsOnlyKeys(body.fragment(0));
  }

  @Test
  void serversThatHaveLeftAreGivenUpWhenTheirDisksCannotReturn() {
    replaceAllAfter(departure(6201), departure(6202));
    seenReplaced(deleted());
    assertThat(after(3 * HOUR)).isEqualTo(3);
    assertThat(after(3 * MINUTE)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 3"})
  void deadServersAddUpOnlyUntilTheirRecordsAreCopied(boolean isCopied, int left) {
    Departure first = departure(6201);
    replaceAllAfter(first);
    reports.put(6200, new Report(2, ALL, Set.of(), Set.of(), isCopied));
    seenReplaced(deleted());
    assertThat(after(3 * MINUTE)).isZero();

    records.replace(ring(3, 0, 1, 2).with(List.of(first, departure(6202))));
    records.settled(records.previous());
    reports.put(6200, new Report(3, ALL, Set.of(), Set.of()));
    seenReplaced(deleted());
    assertThat(after(3 * MINUTE)).isEqualTo(left);
  }

  /// The ring names nobody, and only another server has seen the one before.
  @Test
  void departuresThatAnotherServerHasNoticedCostNoBody() {
    withoutNote();
    replaceAllAfter();
    List<Departure> noticed = List.of(departure(6201), departure(6202));
    reports.put(6200, new Report(2, ALL, Set.of(), Set.of(), true, Set.of(), noticed));
    assertThat(after(3 * HOUR)).isEqualTo(3);
    assertThat(sweeper.figures().lastError().orElseThrow()).contains("127.0.0.1:6201", "space");

    reports.put(6201, new Report(2, Set.of("d9"), Set.of(), Set.of()));
    assertThat(after(10 * MINUTE)).isEqualTo(2);
    assertThat(sweeper.figures().failing()).isZero();
  }

  @Test
  void aDepartureThatSeveralKnowCountsOnce() {
    Departure left = departure(6201);
    replaceAllAfter(left);
    wall.advance(Duration.ofSeconds(1));
    reports.put(
        6200, new Report(2, ALL, Set.of(), Set.of(), true, Set.of(), List.of(departure(6201))));
    seenReplaced(deleted());
    assertThat(after(3 * MINUTE)).isZero();
  }

  /// Devices 1 and 2 keep records for the dead one, so no server forgets the previous ring.
  @Test
  void aDeadDeviceKeepsOnlyTheBodiesOfItsPartitionsAfterARingChange() {
    int[][] rows = {{0, 0}, {1, 3}, {2, 4}};
    records.replace(Ring.of(1, records.current().devices(), rows, 2));
    devices.get(4).away = true;
    Set<String> waiting = Set.of("d1", "d2");
    reports.put(
        6200, new Report(2, Set.of("d0", "d3"), waiting, Set.of(), false, waiting, List.of()));
    List<BodyName> all = Stream.generate(this::deleted).limit(20).toList();
    all.forEach(this::seenReplaced);

    after(HOUR);

    assertThat(local.fragments.keySet().stream().map(name -> name.body()))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            all.stream().filter(body -> body.hash().partition(1).value() == 1).toList());
    assertThat(sweeper.figures().failing()).isOne();
    assertThat(sweeper.figures().lastError().orElseThrow()).contains("d4", "space");

    devices.get(4).away = false;
    after(3 * MINUTE);
    assertThat(local.fragments).isEmpty();
    assertThat(sweeper.figures().failing()).isZero();
  }

  private Departure departure(int port) {
    return new Departure("127.0.0.1", port, List.of("d9"), wall.instant(), 1 / 3.0);
  }

  private void replaceAllAfter(Departure... departures) {
    records.replace(ring(2, 2, 3, 4).with(List.of(departures)));
    records.settled(records.previous());
    reports.put(6200, new Report(2, ALL, Set.of(), Set.of()));
  }

  @Test
  void aDenialFromBeforeALongPauseDropsNothing() {
    BodyName body = deleted();
    after(30);
    devices.get(2).whenAsked =
        () -> {
          nanos.advance(Duration.ofMinutes(3));
          devices.get(1).verdicts.put(body, Verdict.NAMED);
        };

    assertThat(after(HOUR)).isEqualTo(3);
  }

  @Test
  void aNoteIsNotEnoughIfAMajorityOfThePrimariesHasLeft() {
    devices.get(1).verdicts.put(deleted(), Verdict.NAMED);
    records.replace(ring(2, 0, 3, 4));
    records.settled(records.previous());
    assertThat(after(HOUR)).isEqualTo(3);

    reports.put(6200, new Report(2, ALL, Set.of(), Set.of()));
    assertThat(after(5 * MINUTE)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "REPLACED, REPLACED, DENIED, 0",
    "DENIED, REPLACED, REPLACED, 0",
    "REPLACED, DENIED, DENIED, 3",
    "REPLACED, REPLACED, UNSURE, 3",
    "REPLACED, REPLACED, NAMED, 3"
  })
  void withoutReportsAllMustDenyAndMostMustHaveSeenTheRecordReplaced(
      Verdict first, Verdict second, Verdict third, int left) {
    reports.clear();
    BodyName body = deleted();
    devices.get(0).verdicts.put(body, first);
    devices.get(1).verdicts.put(body, second);
    devices.get(2).verdicts.put(body, third);
    assertThat(after(HOUR)).isEqualTo(left);
  }

  @Test
  void theWalkNeedsTheReportsSinceAnotherVersionMayHaveOutlivedTheNotes() {
    reports.clear();
    seenReplaced(withoutNote());
    assertThat(after(HOUR)).isEqualTo(3);
  }

  @Test
  void usualDeletionsAndLiveBodiesCostNoReports() {
    seenReplaced(deleted());
    local.verdicts.put(withoutNote(), Verdict.NAMED);
    assertThat(after(HOUR)).isEqualTo(3);
    assertThat(reportsAsked).isZero();
  }

  @Test
  void reportsFromBeforeThePrimarysRingAreCollectedAgainWithoutDelay() {
    deleted();
    after(30);
    Instant restart = wall.instant();
    devices.get(1).ringAge = () -> Duration.between(restart, wall.instant());
    assertThat(after(36)).isZero();
    assertThat(reportsAsked).isEqualTo(2);
  }

  @Test
  void oldReportsStillHoldForPrimariesWithOlderRings() {
    deleted();
    after(30);
    reports.clear();
    devices.get(1).ringAge = () -> Duration.ZERO;
    assertThat(after(HOUR)).isEqualTo(3);
    devices.get(1).ringAge = local.ringAge;
    assertThat(after(3 * MINUTE)).isZero();
  }

  private void seenReplaced(BodyName body) {
    devices.forEach(device -> device.verdicts.put(body, Verdict.REPLACED));
  }

  @Test
  void aBodyOfAnUnknownPolicyStays() {
    store(true, 7, -1);
    assertThat(after(5 * HOUR)).isEqualTo(3);
  }

  @Test
  void nobodyIsAskedWhileTheRecordMayStillCome() {
    store(true, 0, 5 * MINUTE);
    assertThat(after(5 * MINUTE)).isEqualTo(3);
    assertThat(local.questions).isZero();
    assertThat(after(2 * MINUTE)).isZero();
  }

  @Test
  void emptyDisksInPlaceOfAllPrimariesRemoveNothingWhileTheOldOnesMayComeBack() {
    withoutNote();
    devices.forEach(device -> device.since = wall.instant());
    assertThat(after(3 * HOUR)).isEqualTo(3);
    assertThat(after(10 * MINUTE)).isEqualTo(2);
  }

  @Test
  void aNoteOrOneOldDiskIsWitnessEnough() {
    deleted();
    withoutNote();
    devices.forEach(device -> device.since = wall.instant());
    assertThat(after(10 * MINUTE)).isEqualTo(3);
    devices.get(1).since = Instant.EPOCH;
    assertThat(after(10 * MINUTE)).isEqualTo(2);
  }

  @Test
  void aHeldFragmentGoesSoonAfterItsRead() {
    devices.get(3).held.add(deleted());
    assertThat(after(HOUR)).isOne();
    devices.get(3).held.clear();
    assertThat(after(3 * MINUTE)).isZero();
  }

  @Test
  void aNoteWaitsForADeviceWithAFragmentButNotForEver() {
    deleted();
    devices.get(4).away = true;
    assertThat(after(5 * MINUTE)).isOne();
    assertThat(local.notes).hasSize(1);
    after(10 * MINUTE);
    assertThat(local.notes).isEmpty();
  }

  @Test
  void aNoteIsForgottenIfItsOwnDeviceNamesTheBody() {
    local.verdicts.put(deleted(), Verdict.NAMED);
    devices.get(1).verdicts.put(deleted(), Verdict.NAMED);
    assertThat(after(3 * MINUTE)).isEqualTo(6);
    assertThat(local.notes).containsOnlyKeys(2L);
  }

  @Test
  void manyDeletionsTakeFewRequestsAndDoNotWaitForUndecidedOnes() {
    for (int i = 0; i < 3_000; i++) {
      devices.get(1).verdicts.put(deleted(), Verdict.UNSURE);
    }
    for (int i = 0; i < 10_000; i++) {
      seenReplaced(deleted());
    }
    assertThat(after(66)).isEqualTo(3 * 3_000);
    assertThat(devices.get(1).requests).isEqualTo(13 + 10);
    assertThat(devices.get(3).requests).isEqualTo(10);
  }

  @Test
  void theWalkFindsRemainsAmongManyLiveBodies() {
    for (int i = 0; i < 2_500; i++) {
      local.verdicts.put(withoutNote(), Verdict.NAMED);
      if (i % 100 == 0) {
        withoutNote();
      }
    }
    assertThat(after(8 * MINUTE)).isEqualTo(3 * 2_500 + 2 * 25);
    assertThat(local.fragments.keySet()).allMatch(name -> local.verdicts.containsKey(name.body()));
    assertThat(devices.get(1).questions)
        .as("twice; one page also before the reports")
        .isBetween(2 * 25, 3 * 25);
    int asked = local.questions;
    after(50 * MINUTE);
    assertThat(local.questions).as("it rests").isEqualTo(asked);
  }

  @Test
  void aLocalFaultIsReportedUntilItEnds() {
    deleted();
    after(30);
    local.away = true;
    assertThat(after(MINUTE)).isEqualTo(3);
    assertThat(sweeper.figures().failing()).isPositive();
    local.away = false;
    assertThat(after(3 * MINUTE)).isZero();
    assertThat(sweeper.figures().failing()).isZero();
  }
}
