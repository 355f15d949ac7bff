package org.martlet.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.chaos.Failure.Rivalry;
import org.martlet.e2e.chaos.Timeline.Excuse;

class TimelineTest {
  private long now = 1_000;
  private final Timeline timeline =
      new Timeline(() -> Instant.ofEpochMilli(now), Duration.ofMillis(5));

  /// Three machines with three replicas and 4+2.
  @BeforeEach
  void place() {
    Set<Slot> all = new HashSet<>();
    for (int machine = 1; machine <= 3; machine++) {
      all.addAll(List.of(new Slot(machine, "d1"), new Slot(machine, "d2")));
    }
    Set<Slot> first = Sets.filter(all, slot -> slot.disk().equals("d1"));
    timeline.place(
        Set.of(
            new Timeline.Quorum(first, 2),
            new Timeline.Quorum(Sets.difference(all, first), 2),
            new Timeline.Quorum(all, 4)));
  }

  /// Takes 10 ms to strike, and lasts 100.
  private void happens(Damage... together) {
    Stream.of(together).forEach(damage -> timeline.begin(damage.kind().name(), damage));
    now += 10;
    timeline.struck();
    now += 90;
    timeline.end(damage -> true);
    now += 100;
  }

  private static Failure write(long began, long ended, int proxy, int status, Rivalry rivalry) {
    return new Failure(began, ended, proxy, "PUT /b/o", status, true, rivalry, "tx1", "");
  }

  private Optional<Excuse> excuse(long began, long ended, int proxy) {
    return timeline.excuse(write(began, ended, proxy, 503, Rivalry.NONE));
  }

  @Test
  void oneMachineExcusesOnlyItsOwnProxy() {
    happens(Damage.machine(2));

    assertThat(excuse(1_020, 1_030, 1)).isEmpty();
    assertThat(excuse(990, 1_001, 2)).contains(Excuse.TOO_MUCH_BROKEN);
    assertThat(excuse(1_101, 1_110, 2)).isEmpty();
  }

  @Test
  void aDiskOrALinkExcusesNoProxy() {
    happens(Damage.copies(new Slot(2, "d1")));
    happens(Damage.link(2, 3));

    for (int proxy = 1; proxy <= 3; proxy++) {
      assertThat(excuse(1_020, 1_030, proxy)).isEmpty();
      assertThat(excuse(1_220, 1_230, proxy)).isEmpty();
    }
  }

  @Test
  void twoDisksAreToleratedOnlyIfNoPartitionNeedsOneOfThem() {
    happens(Damage.disk(new Slot(1, "d1")), Damage.disk(new Slot(2, "d2")));
    happens(Damage.disk(new Slot(1, "d1")), Damage.disk(new Slot(2, "d1")));

    assertThat(excuse(1_020, 1_030, 3)).isEmpty();
    assertThat(excuse(1_220, 1_230, 3)).contains(Excuse.TOO_MUCH_BROKEN);
  }

  @Test
  void aRequestIsJudgedByAllFaultsThatItOverlaps() {
    happens(Damage.machine(2));
    happens(Damage.machine(3));

    assertThat(excuse(1_090, 1_210, 1)).contains(Excuse.TOO_MUCH_BROKEN);
    assertThat(excuse(1_110, 1_210, 1)).isEmpty();
  }

  @Test
  void fullDisksExcuseOnlyA507AndNoReadOrDeletion() {
    happens(Damage.SPACE);
    happens(Damage.disk(new Slot(1, "d1")));

    assertThat(timeline.excuse(write(1_020, 1_030, 1, 507, Rivalry.NONE)))
        .contains(Excuse.NO_SPACE);
    assertThat(timeline.excuse(write(1_220, 1_230, 1, 507, Rivalry.NONE))).isEmpty();
    assertThat(excuse(1_020, 1_030, 1)).isEmpty();
    assertThat(timeline.excuse(new Failure(1_020, 1_030, 1, "", 507, false, Rivalry.NONE, "", "")))
        .isEmpty();
  }

  @Test
  void plainRivalsAreExcusedOnlyAsAFaultStrikesAndOnlyFor503() {
    happens(Damage.machine(2));

    assertThat(timeline.excuse(write(1_005, 1_030, 1, 503, Rivalry.PLAIN))).contains(Excuse.RACE);
    assertThat(timeline.excuse(write(1_015, 1_030, 1, 503, Rivalry.PLAIN))).contains(Excuse.RACE);
    assertThat(timeline.excuse(write(1_020, 1_030, 1, 503, Rivalry.PLAIN))).isEmpty();
    assertThat(timeline.excuse(write(900, 910, 1, 503, Rivalry.CONDITIONAL))).contains(Excuse.RACE);
    assertThat(timeline.excuse(write(900, 910, 1, 500, Rivalry.CONDITIONAL))).isEmpty();
  }

  @Test
  void aFailureNamesItsFaultsOrElseTheLastOne() {
    happens(Damage.machine(2));

    assertThat(timeline.faultsOf(write(1_020, 1_030, 1, 503, Rivalry.NONE)))
        .isEqualTo("MACHINE since 1970-01-01T00:00:01Z");
    assertThat(timeline.faultsOf(write(1_150, 1_160, 1, 503, Rivalry.NONE)))
        .isEqualTo("none; MACHINE ended 50 ms before");
  }

  @Test
  void theGradeFollowsTheMachinesThatAreHurt() {
    assertThat(timeline.grade()).isEqualTo(Grade.CALM);
    timeline.begin("", Damage.machine(2));
    assertThat(timeline.grade()).isEqualTo(Grade.ONE);
    timeline.begin("", Damage.copies(new Slot(2, "d1")));
    assertThat(timeline.grade()).isEqualTo(Grade.LOSS);
    timeline.begin("", Damage.disk(new Slot(3, "d1")));
    assertThat(timeline.grade()).isEqualTo(Grade.MANY);
    assertThat(timeline.machinesAway()).containsExactly(2);
  }
}
