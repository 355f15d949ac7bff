package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.objectserver.store.engine.CompactionPolicy.Demand;

class CompactionPolicyTest {
  private static final Map<Integer, Long> SEALED = Map.of(1, 1000L, 2, 1000L, 3, 1000L);

  private final CompactionPolicy policy = new CompactionPolicy(0.5);

  private OptionalInt choose(Map<Integer, Long> live, boolean low, Integer... excluded) {
    return choose(live, new CompactionPolicy.Space(low ? Demand.SHORT : Demand.USUAL, 1), excluded);
  }

  private OptionalInt choose(
      Map<Integer, Long> needed, CompactionPolicy.Space space, Integer... excluded) {
    return policy.choose(
        SEALED, volume -> needed.getOrDefault(volume, 0L), space, Set.of(excluded)::contains);
  }

  /// A device for 200 volumes of 100 objects, whose objects are overwritten at random.
  @ParameterizedTest
  @CsvSource({"0.5, 0.77, 2.0", "0.7, 0.87, 3.3", "0.8, 0.91, 5.0", "0.9, 0.97, 10.0"})
  @Tag("slow")
  void garbageLeavesRoomOnADeviceThatIsOverwrittenForEver(
      double live, double fullest, double writes) {
    int capacity = 20_000;
    Map<Integer, Set<Integer>> volumes = new HashMap<>();
    Map<Integer, Long> sealed = new HashMap<>();
    int[] place = new int[(int) (live * capacity)];
    int[] written = {0};
    IntConsumer append =
        object -> {
          volumes.getOrDefault(place[object], new HashSet<>()).remove(object);
          place[object] = written[0] / 100;
          volumes.computeIfAbsent(place[object], any -> new HashSet<>()).add(object);
          if (++written[0] % 100 == 0) {
            sealed.put(place[object], 100L);
          }
        };
    IntStream.range(0, place.length).forEach(append);
    Random random = new Random(1);
    int most = 0;
    for (int step = 0; step < 3 * capacity / 100; step++) {
      random.ints(100, 0, place.length).forEach(append);
      most = Math.max(most, 100 * sealed.size());
      for (int turn = 0; turn < 20; turn++) {
        double free = 1 - 100.0 * sealed.size() / capacity;
        policy
            .choose(
                sealed,
                volume -> volumes.get(volume).size(),
                new CompactionPolicy.Space(free < 0.02 ? Demand.SHORT : Demand.USUAL, free),
                volume -> false)
            .ifPresent(
                volume -> {
                  List.copyOf(volumes.get(volume)).forEach(append::accept);
                  sealed.remove(volume);
                });
      }
    }
    assertThat((double) most / capacity).isLessThan(fullest);
    assertThat((written[0] - place.length) / (3.0 * capacity)).isLessThan(writes);
  }

  @Test
  void takesTheVolumeWithTheMostGarbage() {
    assertThat(choose(Map.of(1, 400L, 2, 300L, 3, 350L), false)).hasValue(2);
  }

  @Test
  void takesTheOldestOfEquals() {
    assertThat(choose(Map.of(1, 900L, 2, 300L, 3, 300L), false)).hasValue(2);
  }

  @Test
  void leavesVolumesAloneThatAreMostlyOfUse() {
    assertThat(choose(Map.of(1, 501L, 2, 800L, 3, 1000L), false)).isEmpty();
  }

  @Test
  void isContentWithLessGarbageWhereSpaceIsShort() {
    assertThat(choose(Map.of(1, 950L, 2, 800L, 3, 1000L), true)).hasValue(2);
    assertThat(choose(Map.of(1, 950L, 2, 950L, 3, 950L), true)).isEmpty();
  }

  @Test
  void passesOverWhatIsExcluded() {
    assertThat(choose(Map.of(1, 400L, 2, 300L, 3, 350L), false, 2, 3)).hasValue(1);
  }

  @Test
  void refusesAShareThatIsNone() {
    assertThatThrownBy(() -> new CompactionPolicy(0)).hasMessageContaining("0..1: 0.0");
    assertThatThrownBy(() -> new CompactionPolicy(1.5)).hasMessageContaining("0..1: 1.5");
  }

  @Test
  void quietVolumesAreRewrittenOnlyForAsManyBytesOfGoneRecords() {
    CompactionPolicy half = new CompactionPolicy(0.5);
    // The gone records of 4 wait for 2 and 3.
    CompactionPolicy.Needs needs = (volume, first) -> volume < 4 || first > 2 ? 100 : 0;
    var sizes = new TreeMap<>(Map.of(1, 100L, 2, 100L, 3, 100L, 4, 199L));
    assertThat(half.chooseTogether(sizes, needs)).isEmpty();

    sizes.put(4, 200L);
    assertThat(half.chooseTogether(sizes, needs)).containsExactly(2, 3, 4);
  }
}
