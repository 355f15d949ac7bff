package org.martlet.control.layout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.control.layout.Layouts.NOW;
import static org.martlet.control.layout.Layouts.TERABYTE;
import static org.martlet.control.layout.Layouts.at;
import static org.martlet.control.layout.Layouts.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.ring.Ring;

class PartPowersTest {

  /// Few partitions on three machines, and then machines of 24 disks.
  private static Layout grownBy(int machines) {
    Layout layout = Layouts.of(3);
    int[] sizes = IntStream.range(0, 24).map(disk -> 1).toArray();
    for (int number = 4; number < 4 + machines; number++) {
      layout = layout.with(machine(number, "", sizes));
    }
    return layout;
  }

  private static List<Integer> wanted(Layout layout) {
    return layout.rings().stream().map(LayoutRing::wantedPartPower).toList();
  }

  @Test
  void aSmallClusterKeepsItsRings() {
    Layout small = grownBy(4);
    Layout coarse = Layout.first(machine(1, "", 1, 1, 1), 4);
    for (Layout layout : List.of(small, coarse)) {
      assertThat(PartPowers.raised(layout)).isSameAs(layout);
    }
  }

  @Test
  void thePartPowerFollowsTheDisks() {
    Layout rack = grownBy(12);

    assertThat(wanted(PartPowers.raised(rack))).containsExactly(12, 12, 14);
    assertThat(wanted(PartPowers.raised(grownBy(300)))).containsExactly(16, 16, 18);
    assertThat(Pending.of(PartPowers.raised(rack)).lines())
        .endsWith("raise the part power of the ring object to 14");
  }

  @Test
  void partitionsAreSplitFirstOnceInAStepAndKeepTheirDevicesRowByRow() {
    Layout small = Layout.first(machine(1, "", 1, 1), 5);
    small = small.with(machine(2, "", 1, 1)).with(machine(3, "", 1, 1));
    Layout coded = ErasureWish.founding(small, new Scheme(4, 2), NOW);
    Layout wished = PartPowers.chosen(coded.with(machine(4, "", 1, 1)), 7);

    List<Layout> steps = Steps.all(wished, NOW);

    for (int step = 0; step < 2; step++) {
      for (LayoutRing before : coded.rings()) {
        Ring after = steps.get(step).ring(before.name()).orElseThrow().ring();
        assertThat(after.partPower()).isEqualTo(6 + step);
        assertThat(after.hasPrimariesOf(before.ring())).isTrue();
        assertThat(after.devices()).isEqualTo(before.ring().devices());
        assertThat(after.nextPartPower()).isEmpty();
      }
    }
    Map<String, Long> data = Map.of(Layout.OBJECT, TERABYTE, "fragments-1", TERABYTE);
    assertThat(Forecast.of(wished, steps.subList(0, 2), data).bytes()).isZero();
    assertThat(Pending.of(steps.getLast()).lines()).isEmpty();
    assertThat(Pending.of(wished).lines()).containsAll(Pending.of(steps.getFirst()).lines());
  }

  /// No data settles while it is in a ring, and a split must wait for that.
  @Test
  void aDeadMachineIsDroppedBeforeAnySplit() {
    Layout lost = Layouts.of(4).changing(at(1), one -> one.with(Presence.LOST));

    Layout next = Steps.next(PartPowers.chosen(lost, 13), NOW).orElseThrow();

    assertThat(next.objects().ring().partPower()).isEqualTo(12);
    assertThat(next.objects().ring().devices()).hasSize(3);
    assertThat(Steps.next(next, NOW).orElseThrow().objects().ring().partPower()).isEqualTo(13);
  }

  @Test
  void theWishIsStoredOnlyWhileItIsPending() {
    Layout layout = Layouts.of(1);
    byte[] wished = LayoutFormat.write(PartPowers.chosen(layout, 13));

    assertThat(new String(wished, UTF_8)).contains("\"wanted_part_power\" : 13");
    assertThat(wanted(LayoutFormat.read(wished))).containsOnly(13);
    assertThat(new String(LayoutFormat.write(Layouts.applied(LayoutFormat.read(wished))), UTF_8))
        .doesNotContain("wanted_part_power");
    assertThat(LayoutFormat.same(PartPowers.chosen(LayoutFormat.read(wished), 5), layout)).isTrue();
    byte[] absurd =
        new String(wished, UTF_8).replace("power\" : 13", "power\" : 99").getBytes(UTF_8);
    assertThatThrownBy(() -> LayoutFormat.read(absurd)).hasMessageContaining("part power 99");
  }

  @Test
  void manyPoliciesGetFewerPartitionsSoThatTheRecordFits() {
    Layout hall = grownBy(300);
    List<LayoutRing> rings = new ArrayList<>(hall.rings());
    for (int policy = 1; policy <= 20; policy++) {
      rings.add(new LayoutRing("object-" + policy, hall.objects().builder(), 3, 1e9));
    }
    Layout many = hall.withRings(rings);

    assertThat(PartPowers.raised(many).objects().wantedPartPower()).isBetween(13, 16);
    assertThatThrownBy(() -> PartPowers.chosen(many, 18)).hasMessageContaining("would not fit");
    assertThatThrownBy(() -> PartPowers.chosen(hall, 19)).hasMessageContaining("not in 1..18");
  }
}
