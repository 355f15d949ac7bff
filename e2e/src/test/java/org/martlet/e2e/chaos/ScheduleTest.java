package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  private static final Set<FaultKind.Need> ALL = EnumSet.allOf(FaultKind.Need.class);

  @Test
  void theSameSeedGivesTheSameRounds() {
    for (int round = 0; round < 20; round++) {
      assertThat(new Schedule(7, 5, 5, ALL).round(round, 30_000))
          .isEqualTo(new Schedule(7, 5, 5, ALL).round(round, 30_000));
    }
    assertThat(new Schedule(7, 5, 5, ALL).round(1, 30_000))
        .isNotEqualTo(new Schedule(8, 5, 5, ALL).round(1, 30_000));
  }

  @Test
  void aRoundLosesCopiesOnceAtMostAndLast() {
    for (int seed = 0; seed < 200; seed++) {
      List<Step> steps = new Schedule(seed, 5, 5, ALL).round(seed, 30_000);
      List<Step> lossy =
          steps.stream()
              .filter(s -> s.faults().stream().anyMatch(f -> f.kind().isLossy()))
              .toList();
      assertThat(lossy).hasSizeLessThanOrEqualTo(1);
      lossy.forEach(step -> assertThat(steps.getLast()).isSameAs(step));
      assertThat(steps.stream().flatMap(s -> s.faults().stream()))
          .filteredOn(fault -> fault.kind() == FaultKind.RING)
          .hasSizeLessThanOrEqualTo(1);
    }
  }

  @Test
  void noNodeHasTwoFaultsAtATime() {
    for (int seed = 0; seed < 200; seed++) {
      for (Step step : new Schedule(seed, 5, 5, ALL).round(0, 30_000)) {
        List<Fault> ofNodes =
            step.faults().stream()
                .filter(f -> f.kind().scope() != FaultKind.Scope.CLUSTER)
                .toList();
        assertThat(ofNodes).extracting(Fault::machine).doesNotHaveDuplicates();
        assertThat(ofNodes).allMatch(fault -> fault.kind().canStrike(fault.machine()));
        assertThat(step.faults())
            .allMatch(f -> step.faults().size() == 1 || !f.kind().comesAlone());
      }
    }
  }

  @Test
  void noMoreNodesAreAwayThanAllowed() {
    assertThat(new Schedule(1, 6, 2, ALL).round(0, 1_000_000))
        .extracting(
            step ->
                step.faults().stream()
                    .filter(f -> f.kind().scope() != FaultKind.Scope.CLUSTER)
                    .count())
        .containsOnly(0L, 1L, 2L);
  }

  @Test
  void everyKindComesSoonerOrLater() {
    Set<FaultKind> seen = new HashSet<>();
    for (int round = 0; round < 40; round++) {
      new Schedule(1, 5, 5, ALL)
          .round(round, 30_000)
          .forEach(step -> step.faults().forEach(fault -> seen.add(fault.kind())));
    }
    assertThat(seen)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(FaultKind.values()).filter(FaultKind::comesByLot).toList());
  }

  @Test
  void withoutMeansThereAreOnlyKindsThatNeedNone() {
    assertThat(new Schedule(1, 5, 5, Set.of()).kinds())
        .containsExactly(
            FaultKind.KILL,
            FaultKind.RESTART,
            FaultKind.FREEZE,
            FaultKind.ROT,
            FaultKind.WIPE,
            FaultKind.HOME_LOST,
            FaultKind.ADDRESS,
            FaultKind.ALL_HOMES_LOST,
            FaultKind.ALL_ADDRESSES,
            FaultKind.RING);
  }

  @Test
  void namedEventsComeInTheirOrderAndOnTheirMachines() {
    Events events = Events.parse("KILL:2,READ_ONLY+SKEW+RESTART:3,ALL_FULL");
    events.check(3, ALL);

    List<Step> steps = new Schedule(1, 3, 1, ALL).round(0, events);

    assertThat(steps).hasSize(3);
    assertThat(steps.getFirst()).hasToString("KILL machine2 for 4000 ms");
    assertThat(steps.get(1).faults())
        .extracting(fault -> fault.kind() + ":" + fault.machine())
        .containsExactlyInAnyOrder("READ_ONLY:1", "SKEW:2", "RESTART:3");
  }

  @Test
  void anyListOfEventsIsScheduledOrRefusedInWords() {
    List<String> pieces =
        List.of(
            "KILL", "SKEW", "SKEW", "WIPE", "RING", "KILL:1", "KILL:2", "SKEW:1", "KILL:4", "x",
            "");
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder(pieces.get(random.nextInt(pieces.size())));
      while (random.nextInt(3) > 0) {
        text.append("++,:".charAt(random.nextInt(4)))
            .append(pieces.get(random.nextInt(pieces.size())));
      }
      try {
        Events events = Events.parse(text.toString());
        events.check(3, ALL);
        assertThat(events).hasToString(text.toString());
        new Schedule(i, 3, 3, ALL).round(0, events);
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageStartingWith("--events: ");
      }
    }
  }
}
