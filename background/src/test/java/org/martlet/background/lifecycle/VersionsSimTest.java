package org.martlet.background.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.background.lifecycle.FakeVersions.Version;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;

/// Weeks of a small cluster whose clients write versions, hide names and take back what they did,
/// while machines die, a clock jumps and a listing is late. Each version stays until it is due.
@Tag("short")
@Tag("simulations")
class VersionsSimTest {
  private static final int AGE = 3;
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final LifecycleWorld world = new LifecycleWorld("");

  /// How many old versions stay.
  private int newer;

  /// When another version took the place of one.
  private final Map<Version, Timestamp> replaced = new HashMap<>();

  /// The replica of the listing that hears of changes only hours later.
  private int late;

  static LongStream seeds() {
    return LongStream.range(0, 150);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void nothingGoesBeforeItIsDue(long seed) {
    Random random = new Random(seed);
    newer = random.nextInt(3);
    world.rules(
        "id=r&on=true&form=single&old=%d&newer=%d;id=m&on=true&form=single&markers=true"
            .formatted(AGE, newer));
    for (int step = 0; step < 250; step++) {
      step(random);
      world.versions.all.forEach(this::check);
    }
    world.cluster.down.clear();
    world.ahead.clear();
    world.versions.all.forEach(version -> world.cluster.replicate(0, version.path()));
    world.versions.catchUp();
    for (int day = 0; day < 2; day++) {
      world.now = world.now.plus(Duration.ofDays(AGE + 2));
      LifecycleWorld.PRIMARIES.forEach(world::pass);
    }
    for (String name : NAMES) {
      List<Version> left = left(name);
      assertThat(left.stream().limit(Math.max(0, left.size() - 1)).filter(old -> !old.isMarker))
          .as("old versions of %s", name)
          .hasSizeLessThanOrEqualTo(newer);
      assertThat(left.size() == 1 && left.getFirst().isMarker).as("%s", left).isFalse();
    }
  }

  private void step(Random random) {
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        boolean isMarker = random.nextInt(3) == 0;
        List<Version> before = left(name);
        Version written = world.versions.write(name, tick(), isMarker, most(random), hearing());
        if (!before.isEmpty()) {
          replaced.put(before.getLast(), written.moment);
        }
      }
      case 3 -> undo(random);
      case 4 -> {
        world.cluster.down.clear();
        world.cluster.down.add(random.nextInt(4));
      }
      case 5 -> {
        world.ahead.clear();
        world.ahead.put(random.nextInt(3), Duration.ofDays(random.nextInt(800) - 400));
      }
      case 6 -> world.versions.all.forEach(version -> world.cluster.replicate(0, version.path()));
      case 7, 8 -> {
        world.now = world.now.plus(Duration.ofHours(random.nextInt(20)));
        world.versions.catchUp();
        late = random.nextInt(3);
      }
      default -> {
        int machine = random.nextInt(3);
        if (!world.cluster.down.contains(machine)) {
          world.pass(machine);
        }
      }
    }
  }

  /// A client removes the current version, so that the one before it is current again.
  private void undo(Random random) {
    List<Version> left = left(NAMES.get(random.nextInt(NAMES.size())));
    if (!left.isEmpty()) {
      world.versions.remove(left.getLast(), tick(), most(random), hearing());
      if (left.size() > 1) {
        replaced.remove(left.get(left.size() - 2));
      }
    }
  }

  private Timestamp tick() {
    world.now = world.now.plusMillis(1);
    return Timestamp.of(world.now);
  }

  /// What is there of a name, the newest last.
  private List<Version> left(String name) {
    return world.versions.all.stream()
        .filter(version -> version.name.equals(name) && !version.isRemoved)
        .filter(world.versions::isThere)
        .toList();
  }

  /// Most of the primaries, of those that answer.
  private List<Integer> most(Random random) {
    List<Integer> up = new ArrayList<>(LifecycleWorld.PRIMARIES);
    up.removeAll(world.cluster.down);
    if (up.size() == 3 && random.nextBoolean()) {
      up.remove(random.nextInt(3));
    }
    return up;
  }

  private List<Integer> hearing() {
    List<Integer> hearing = new ArrayList<>(LifecycleWorld.PRIMARIES);
    hearing.remove(late);
    return hearing;
  }

  private void check(Version version) {
    if (version.isRemoved || world.versions.isThere(version)) {
      return;
    }
    Timestamp since = replaced.get(version);
    if (since == null) {
      assertThat(version.isMarker).as("%s was current at %s", version, world.now).isTrue();
      assertThat(Days.of(version.moment)).isLessThan(Days.of(world.now));
      assertThat(left(version.name))
          .as("%s hid something", version)
          .allMatch(other -> other.moment.isAfter(version.moment));
      return;
    }
    assertThat(Days.due(Days.of(since), AGE)).isLessThanOrEqualTo(Days.of(world.now));
    assertThat(
            world.versions.all.stream()
                .filter(other -> other.name.equals(version.name) && !other.isMarker)
                .filter(other -> other.moment.isAfter(version.moment)))
        .as("newer than %s", version)
        .hasSizeGreaterThanOrEqualTo(newer);
  }
}
