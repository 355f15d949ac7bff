package org.martlet.background.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;

/// Weeks of a small cluster: machines die and come back, one clock at a time jumps, clients write
/// while objects are removed. What was acknowledged is there until it is due, and then it goes.
@Tag("short")
@Tag("simulations")
class LifecycleExpirerSimTest {
  private static final int AGE = 3;
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

  private final LifecycleWorld world = new LifecycleWorld("id=r&on=true&form=single&days=" + AGE);
  private final Map<String, Timestamp> acknowledged = new HashMap<>();

  static java.util.stream.LongStream seeds() {
    return java.util.stream.LongStream.range(0, 150);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nothingGoesBeforeItIsDue(long seed) {
    Random random = new Random(seed);
    NAMES.forEach(name -> write(name, LifecycleWorld.PRIMARIES));
    world.cluster.before =
        (device, request) -> {
          if (request.method().equals("DELETE") && random.nextInt(4) == 0) {
            write(NAMES.get(random.nextInt(NAMES.size())), up(random));
          }
        };
    for (int step = 0; step < 200; step++) {
      step(random);
      check();
    }
    world.cluster.before = (device, request) -> {};
    world.cluster.down.clear();
    world.ahead.clear();
    NAMES.forEach(name -> world.cluster.replicate(0, LifecycleWorld.path(name)));
    world.now = world.now.plus(Duration.ofDays(AGE + 2));
    LifecycleWorld.PRIMARIES.forEach(world::pass);
    assertThat(NAMES).noneMatch(world::isThere);
  }

  private void step(Random random) {
    switch (random.nextInt(10)) {
      case 0 -> write(NAMES.get(random.nextInt(NAMES.size())), up(random));
      case 1 -> {
        world.cluster.down.clear();
        world.cluster.down.add(random.nextInt(4));
      }
      case 2 -> {
        world.ahead.clear();
        world.ahead.put(random.nextInt(3), Duration.ofDays(random.nextInt(800) - 400));
      }
      case 3 -> world.restart(random.nextInt(3));
      case 4 ->
          world.cluster.replicate(0, LifecycleWorld.path(NAMES.get(random.nextInt(NAMES.size()))));
      case 5, 6 -> world.now = world.now.plus(Duration.ofHours(random.nextInt(12)));
      default -> {
        int machine = random.nextInt(3);
        if (!world.cluster.down.contains(machine)) {
          world.pass(machine);
        }
      }
    }
  }

  /// Most of the primaries, of those that answer.
  private List<Integer> up(Random random) {
    List<Integer> up = new ArrayList<>(LifecycleWorld.PRIMARIES);
    up.removeAll(world.cluster.down);
    if (up.size() == 3 && random.nextBoolean()) {
      up.remove(random.nextInt(3));
    }
    return up;
  }

  private void write(String name, List<Integer> devices) {
    world.now = world.now.plusMillis(1);
    acknowledged.put(name, world.put(name, devices));
  }

  private void check() {
    acknowledged.forEach(
        (name, at) -> {
          if (Days.due(Days.of(at), AGE) > Days.of(world.now)) {
            assertThat(world.isThere(name)).as("%s of %s at %s", name, at, world.now).isTrue();
            assertThat(world.newest(name).orElseThrow().data).isEqualTo(at);
          }
        });
  }
}
