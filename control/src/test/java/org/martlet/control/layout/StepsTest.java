package org.martlet.control.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.martlet.control.layout.Layouts.NOW;
import static org.martlet.control.layout.Layouts.TERABYTE;
import static org.martlet.control.layout.Layouts.applied;
import static org.martlet.control.layout.Layouts.at;
import static org.martlet.control.layout.Layouts.machine;
import static org.martlet.control.layout.Layouts.objects;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

@Tag("slow")
class StepsTest {
  private static final Map<String, Long> DATA = Map.of(Layout.OBJECT, 1200L);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void oneMachineGrowsToThreeWithAReplicaOnEach(int disks) {
    Layout first = Layout.first(machine(1, "", new Random(1).ints(disks, 1, 4).toArray()));
    assertThat(objects(first).replicas()).isEqualTo(Math.min(3, disks));
    assertThat(Steps.next(first, NOW)).isEmpty();

    Layout grown = safely(first.with(machine(2, "", 1)).with(machine(3, "", 2)));

    assertThat(grown.rings()).allMatch(ring -> ring.replicas() == 3);
    assertThat(Outage.ofMachine(grown)).isEqualTo(new Outage(0, 0));
  }

  @Test
  void replicasAreAddedOneAtATimeAndNothingMovesTwice() {
    Layout joined = Layouts.of(1).with(machine(2, "", 1)).with(machine(3, "", 1));
    List<Layout> steps = Steps.all(joined, NOW);

    assertThat(Pending.of(joined).lines())
        .containsExactly("add machine 10.0.0.2", "add machine 10.0.0.3", "keep 3 replicas");
    assertThat(steps).extracting(step -> objects(step).replicas()).containsExactly(2.0, 3.0);
    assertThat(Forecast.of(joined, steps, DATA).bytes()).isEqualTo(2400);
    assertThat(Outage.ofMachine(joined)).isEqualTo(new Outage(1, 1));
    assertThat(Outage.ofMachine(steps.getFirst())).isEqualTo(new Outage(1, 0));
  }

  @Test
  void disksGetSharesByTheirSizes() {
    Layout joined = Layouts.of(4).with(machine(5, "", 2));
    Layout grown = safely(joined);
    Member large = grown.member(at(5)).orElseThrow();

    assertThat(objects(grown).shareOf(large, large.disks().getFirst())).isCloseTo(1, within(0.01));
    assertThat(Forecast.of(joined, Steps.all(joined, NOW), DATA).bytes()).isBetween(1190L, 1210L);
  }

  @Test
  void aChosenWeightCountsInsteadOfTheSize() {
    Layout grown = safely(Layouts.of(4).with(machine(5, "", 2)).weighing(at(5), 500));
    Member added = grown.member(at(5)).orElseThrow();

    assertThat(grown.rings())
        .allSatisfy(ring -> assertThat(ring.devicesOf(added).getFirst().weight()).isEqualTo(500));
  }

  @Test
  void machinesOfOneZoneShareNoPartition() {
    Layout grown = safely(Layouts.of(2).with(machine(3, "rack", 9)).with(machine(4, "rack", 9)));

    assertThat(DomainLoss.all(grown)).extracting(DomainLoss::outage).containsOnly(new Outage(0, 0));
  }

  @Test
  void aDrainedMachineLeavesTheRingsOnlyWhenItIsEmptyAndTheRecordAfterThat() {
    Layout leaving = Layouts.of(4).changing(at(1), one -> one.with(Presence.DRAINING));
    List<Layout> steps = Steps.all(leaving, NOW);

    assertThat(Steps.isUrgent(leaving)).isFalse();
    assertThat(steps).extracting(step -> step.living().size()).containsExactly(4, 3, 3);
    assertThat(steps).extracting(step -> step.members().size()).containsExactly(4, 4, 3);
    assertThat(objects(steps.get(1)).ring().placesAs(objects(steps.get(0)).ring())).isTrue();
  }

  @Test
  void aLostMachineIsReplacedInOneStepThatDoesNotWait() {
    Layout lost =
        Layouts.of(3).changing(at(1), one -> one.with(Presence.LOST)).with(machine(4, "", 1));
    List<Layout> steps = Steps.all(lost, NOW);

    assertThat(Steps.isUrgent(lost)).isTrue();
    assertThat(Steps.isUrgent(steps.getFirst())).isFalse();
    assertThat(objects(steps.getFirst()).ring().devices())
        .extracting(RingDevice::ip)
        .containsExactly("10.0.0.2", "10.0.0.3", "10.0.0.4");
    assertThat(Forecast.of(lost, steps, DATA)).isEqualTo(new Forecast(1200, 600, 0));
  }

  @Test
  void aMachineThatHandsOverStaysThroughAStepThatDoesNotWait() {
    Layout leaving = Layouts.of(5).changing(at(1), one -> one.with(Presence.DRAINING));
    Layout lost =
        Steps.next(leaving, NOW).orElseThrow().changing(at(2), one -> one.with(Presence.LOST));

    assertThat(Steps.next(lost, NOW).orElseThrow().living())
        .extracting(Member::endpoint)
        .containsExactly(at(1), at(3), at(4), at(5));
    assertThat(safely(lost).members()).hasSize(3);
  }

  @Test
  void theDataOfAllPoliciesFillsTheDisks() {
    Layout one = Layouts.of(3);
    List<LayoutRing> rings = new ArrayList<>(one.rings());
    rings.add(new LayoutRing("object-1", objects(one).builder(), 3, 1e9));

    assertThat(one.withRings(rings).fullest(Map.of("object", TERABYTE / 2, "object-1", TERABYTE)))
        .isEqualTo(1.5);
  }

  @Test
  void theForecastSaysWhatHasNoReplicaLeft() {
    Layout lost = applied(Layouts.of(2).wanting(1)).changing(at(1), one -> one.with(Presence.LOST));

    assertThat(Forecast.of(lost, Steps.all(lost, NOW), DATA).lost()).isEqualTo(0.5);
  }

  @Test
  void theLastDiskCannotLeave() {
    Layout none = Layouts.of(1).changing(at(1), one -> one.with(Presence.DRAINING));

    assertThatThrownBy(() -> Steps.next(none, NOW)).hasMessageContaining("no disk would be left");
  }

  @Test
  void aLoneDeadDiskIsGivenUpOnlyForANewOne() {
    Layout dead =
        Layouts.of(1).changing(at(1), one -> one.changing("d1", disk -> disk.with(Presence.LOST)));
    assertThatThrownBy(() -> Steps.next(dead, NOW))
        .hasMessageContainingAll("no disk would be left", "martlet disk replace");

    Layout added = dead.with(machine(1, "", 1, 1));
    assertThat(Forecast.of(added, Steps.all(added, NOW), DATA).lost()).isEqualTo(1);
    assertThat(applied(added).members().getFirst().disks())
        .extracting(Disk::name)
        .containsExactly("d2");
  }

  @Test
  void aMachineThatReportsAgainChangesNothingAndUndoesNoRemoval() {
    Layout leaving = Layouts.of(2).changing(at(2), one -> one.with(Presence.DRAINING));
    Member again = machine(2, "", 1).with(Disk.of("d1", TERABYTE + TERABYTE / 100));

    assertThat(LayoutFormat.same(leaving.with(again), leaving)).isTrue();
  }

  @Test
  void anotherAddressMovesNoData() {
    Layout before = Layouts.of(1);
    Layout after = before.replacing(at(1), machine(7, "", 1));

    assertThat(objects(after).ring().placesAs(objects(before).ring())).isTrue();
    assertThat(objects(after).ring().version()).isGreaterThan(objects(before).ring().version());
    assertThat(objects(after).ring().devices()).extracting(RingDevice::ip).containsOnly("10.0.0.7");
    assertThat(Steps.next(after, NOW)).isEmpty();
  }

  @Test
  void anyChangesAreReachedBySafeSteps() {
    Random random = new Random(Long.getLong("steps.seed", 1));
    Layout layout = Layouts.of(1);
    int joined = 1;
    for (int round = 0; round < Integer.getInteger("steps.rounds", 6); round++) {
      for (int i = random.nextInt(3); i >= 0; i--) {
        List<Member> members = layout.members();
        Member some = members.get(random.nextInt(members.size()));
        long staying = members.stream().filter(one -> one.presence() == Presence.STAYING).count();
        layout =
            switch (random.nextInt(staying > 5 ? 2 : 0, staying > 1 ? 5 : 3)) {
              case 0 -> layout.with(machine(++joined, "", random.ints(2, 1, 9).toArray()));
              case 1 -> layout.with(machine(++joined, "z" + random.nextInt(2), 3));
              case 2 -> layout.changing(some.endpoint(), m -> m.with(Disk.of("d2", 5 * TERABYTE)));
              case 3 -> layout.changing(some.endpoint(), m -> m.with(Presence.DRAINING));
              default -> layout.changing(some.endpoint(), m -> m.with(Presence.LOST));
            };
      }
      layout = safely(layout);
    }
  }

  /// Takes all steps, and checks that none gives a partition more than one new primary, apart from
  /// those for lost ones.
  private static Layout safely(Layout from) {
    Layout before = from;
    for (Layout after : Steps.all(from, NOW)) {
      Ring was = objects(before).ring();
      Ring is = objects(after).ring();
      for (int part = 0; part < was.partitionCount(); part++) {
        List<DeviceId> had = was.assigned(new PartitionId(part));
        long lost = had.stream().filter(device -> is.device(device) == null).count();
        long added =
            is.assigned(new PartitionId(part)).stream().filter(one -> !had.contains(one)).count();
        if (added > Math.max(1, lost)) {
          throw new AssertionError("partition " + part + " gets " + added + " new primaries");
        }
      }
      before = after;
    }
    assertThat(Pending.of(before).lines()).isEmpty();
    return before;
  }
}
