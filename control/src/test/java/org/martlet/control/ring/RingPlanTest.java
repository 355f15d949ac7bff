package org.martlet.control.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.api.RingPlan;
import org.martlet.ringbuilder.builder.RingBuilder;

final class RingPlanTest {
  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-12-24T12:00:00Z"));

  /// Four devices in as many zones.
  private static RingBuilder ring() throws Exception {
    RingBuilder builder = RingBuilder.create(8, 3, 1);
    for (int id = 0; id < 4; id++) {
      builder.add(RingDevice.of(new DeviceId(id), 1, id, "10.0.0." + id, 6200, "d1", 100));
    }
    builder.rebalance(1, CLOCK);
    builder.pretendMinPartHoursPassed();
    return builder;
  }

  @Test
  void withoutAChangeItIsThePresentRing() throws Exception {
    RingPlan plan = plan(ring());
    assertThat(plan.copies()).isEqualTo(3 * 256);
    assertThat(plan.moving()).isZero();
    assertThat(plan.commands()).isEmpty();
    assertThat(plan.devices())
        .hasSize(4)
        .allMatch(device -> device.copies() == 192 && device.planned() == 192);
  }

  @Test
  void aLowerWeightMovesCopiesAwayAndNamesItsCommands() throws Exception {
    RingBuilder ring = ring();
    RingPlan plan = plan(ring, "2:50");
    RingPlan.Device changed = plan.devices().get(2);
    assertThat(changed.newWeight()).isEqualTo(50);
    assertThat(changed.planned()).isLessThan(changed.copies());
    assertThat(plan.moving()).isEqualTo(changed.copies() - changed.planned());
    assertThat(plan.commands())
        .containsExactly(
            "martlet ring-builder object.builder set_weight --yes r1z2-10.0.0.2:6200/d1 50",
            "martlet ring-builder object.builder rebalance",
            "martlet ring push object.ring.gz");
    assertThat(ring.toRing().saysAs(ring().toRing())).as("the ring stays as it is").isTrue();
  }

  @Test
  void whatHasJustMovedWaits() throws Exception {
    RingBuilder moved = ring();
    moved.setWeight(new DeviceId(2), 0);
    moved.rebalance(1, CLOCK);
    RingPlan plan = plan(moved, "2:100");
    assertThat(plan.moving()).as("partitions that had no copy on it").isEqualTo(64);
    assertThat(plan.later()).isEqualTo(128);
    assertThat(plan.waitSeconds()).isEqualTo(3600);
    assertThat(plan(moved).commands()).as("nothing is left of the first change").isEmpty();
    moved.setWeight(new DeviceId(2), 100);
    moved.pretendMinPartHoursPassed();
    assertThat(plan(moved).commands())
        .as("a change that was not rebalanced")
        .containsExactly(
            "martlet ring-builder object.builder rebalance", "martlet ring push object.ring.gz");
  }

  private static RingPlan plan(RingBuilder builder, String... weights) {
    return RingPlans.describe(
        "object",
        Optional.empty(),
        RingChange.of(builder, List.of(weights), CLOCK),
        "an obstacle",
        CLOCK);
  }

  @Test
  void whatIsNoChangeIsRefused() throws Exception {
    RingBuilder ring = ring();
    for (String weight :
        List.of("", "2", "2:", "9:100", "2:-1", "2:NaN", "2:1e9", "x:1", "2:1;ls", "65536:1")) {
      assertThatThrownBy(() -> plan(ring, weight))
          .as(weight)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("is not a weight");
    }
    assertThatThrownBy(() -> plan(ring, "0:0", "1:0"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("too few for 3 replicas");
  }
}
