package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.plan.ModelState;

/// Node 0 is empty. Node 1 is the next primary in all partitions; the third is node 2 in the first
/// two, and node 3 in the others.
class RefillTest {
  private final SimWorld world = SimWorld.calm();
  private final List<RecordName> names = new ArrayList<>();
  private final Random random = new Random(1);

  RefillTest() {
    int[][] rows = {{0, 0, 0, 0}, {1, 1, 1, 1}, {2, 2, 3, 3}};
    world.adopt(Ring.of(SimWorld.PART_POWER, world.ring().devices(), rows, 2), 1);
    world.runUntil(world.now() + 5_000);
  }

  private SimNode node(int id) {
    return world.nodes().get(id);
  }

  private void store(int count, int size) {
    for (int i = 0; i < count; i++) {
      RecordName name = RecordName.of(new ObjectHash(random.nextLong(), i));
      ModelState state = ModelState.put(world.now() * 100, size, 1);
      IntStream.rangeClosed(1, 3)
          .mapToObj(id -> node(id).device)
          .filter(device -> device.isPrimaryOf(name))
          .forEach(device -> device.write(name, state));
      names.add(name);
    }
    world.nodes().forEach(node -> node.device.clearDue());
  }

  private void passOfNodeOne() {
    world.calls().clear();
    node(1).replicator.passNow();
    node(1).loops.stream().filter(loop -> loop.name().startsWith("pass-")).forEach(this::step);
    assertThat(node(0).device.records()).hasSameSizeAs(names);
  }

  private void step(Replicator.Loop loop) {
    assertThat(loop.step().get()).isPositive();
  }

  private List<RecordName> arrivals() {
    return names.stream()
        .sorted(Comparator.comparingLong(name -> node(0).device.records().get(name).sequence()))
        .toList();
  }

  @Test
  void smallPartitionsAreSentTogetherInTheOrderOfTheSourcesLog() {
    store(500, 10);
    passOfNodeOne();

    assertThat(arrivals()).isEqualTo(names);
    assertThat(world.calls()).doesNotContainKey("leaves");
  }

  @Test
  void objectsOfAMebibyteShareTheirRequests() {
    store(40, 1 << 20);
    passOfNodeOne();

    // A simulated device ends every fifth response early.
    assertThat(world.calls().get("merge")).isBetween(10, 20);
    assertThat(world.calls()).doesNotContainKey("read");
  }

  @Test
  void partitionsWithOneReplicaLeftComeFirst() {
    node(3).crash();
    passOfNodeOne();
    store(100, 10);
    passOfNodeOne();

    assertThat(arrivals().stream().map(name -> world.ring().partition(name.hash()).value() < 2))
        .isSorted();
  }

  @Test
  void largePartitionsAreLeftToTheComparisonWhichKeepsThatOrder() {
    node(3).crash();
    passOfNodeOne();
    store(5 * ObjectExchange.PAGE, 1);
    passOfNodeOne();

    assertThat(arrivals().stream().map(name -> world.ring().partition(name.hash()).value() < 2))
        .isSorted();
    assertThat(world.calls().get("merge")).isLessThan(names.size() / 50);
  }

  @Test
  void twoSourcesDoNotSendTheSameLargePartitionsAtTheSameTime() {
    int[][] rows = {{0, 0, 0, 0}, {2, 2, 1, 1}, {1, 1, 2, 2}};
    world.adopt(Ring.of(SimWorld.PART_POWER, world.ring().devices(), rows, 3), 1);
    world.runUntil(world.now() + 5_000);
    store(5 * ObjectExchange.PAGE, 1);

    passOfNodeOne();

    assertThat(
            arrivals().stream().map(name -> world.ring().partition(name.hash()).value()).distinct())
        .as("node 2 begins with 0")
        .containsExactly(2, 3, 1, 0);
  }
}
