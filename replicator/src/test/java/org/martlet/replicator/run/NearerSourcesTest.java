package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.ModelState;

/// Node 0 lacks everything. Node 2 is in its region, and node 1, the next primary, in another.
class NearerSourcesTest {
  private static final int RECORDS = 40;

  private final SimWorld world = SimWorld.calm();

  NearerSourcesTest() {
    int[][] rows = {{0, 0, 0, 0}, {1, 1, 1, 1}, {2, 2, 2, 2}};
    world.adopt(
        Ring.of(SimWorld.PART_POWER, world.ring().devices(), rows, 2)
            .with(
                one ->
                    RingDevice.of(
                        one.id(),
                        one.zone() % 2,
                        one.zone(),
                        one.ip(),
                        one.port(),
                        one.device(),
                        1)),
        1);
    world.runUntil(world.now() + 5_000);
  }

  private SimNode node(int id) {
    return world.nodes().get(id);
  }

  private void storeOn(int... nodes) {
    Random random = new Random(1);
    for (int i = 0; i < RECORDS; i++) {
      RecordName name = RecordName.of(new ObjectHash(random.nextLong(), i));
      ModelState state = ModelState.put(world.now() * 100, 10, 1);
      IntStream.of(nodes).forEach(id -> node(id).device.write(name, state));
    }
    world.nodes().forEach(node -> node.device.clearDue());
  }

  private void passOf(int id) {
    node(id).replicator.passNow();
    node(id).loops.stream()
        .filter(loop -> loop.name().startsWith("pass-"))
        .forEach(loop -> assertThat(loop.step().get()).isPositive());
  }

  @Test
  void theFarSourceLeavesItToTheNearOne() {
    storeOn(1, 2);

    passOf(1);
    assertThat(node(0).device.records()).isEmpty();
    passOf(2);
    assertThat(node(0).device.records()).hasSize(RECORDS);
  }

  @Test
  void unlessThatLacksItToo() {
    storeOn(1);
    passOf(1);

    assertThat(node(0).device.records()).hasSize(RECORDS);
    assertThat(node(2).device.records()).as("it crosses only once").isEmpty();
  }

  @Test
  void orIsDown() {
    storeOn(1, 2);
    node(2).crash();
    passOf(1);

    assertThat(node(0).device.records()).hasSize(RECORDS);
  }

  @Test
  void orGetsNowhereForAnHour() {
    long patience = NearerSources.PATIENCE.toMillis();
    storeOn(1, 2);
    world.cut(2, 0, 2 * patience);

    world.runUntil(world.now() + patience / 2);
    assertThat(node(0).device.records()).isEmpty();
    world.runUntil(world.now() + patience * 6 / 10);
    assertThat(node(0).device.records()).hasSize(RECORDS);
  }
}
