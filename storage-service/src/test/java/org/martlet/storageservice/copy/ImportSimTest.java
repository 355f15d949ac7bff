package org.martlet.storageservice.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.copy.SimulatedImport.Rule;

/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Tag("short")
@Tag("simulations")
class ImportSimTest {
  @Test
  void everythingArrivesInOrderAndClientsAlwaysWin() {
    Map<String, Long> firstSeeds = new TreeMap<>();
    for (long seed : Seeds.from(1, 500, 10_000)) {
      new SimulatedImport(seed, EnumSet.allOf(Rule.class))
          .run()
          .violations
          .forEach(found -> firstSeeds.putIfAbsent(found, seed));
    }
    assertThat(firstSeeds).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "FLOOR, loses to a copy",
    "BARRIER, loses to a copy",
    "BELOW_OLDEST, is above",
    "PINS, twice",
    "CHANGED_VERSIONS_STAY, replaces",
    "TOMBSTONE_HIDES, deleted name is back",
    "HORIZON, deleted name is back",
    "LAST_LOOK, is back",
    "LIFECYCLE_RESTS, deleted name is back"
  })
  void eachRuleIsNeeded(Rule rule, String harm) {
    Set<Rule> others = EnumSet.complementOf(EnumSet.of(rule));
    assertThat(
            LongStream.range(1, 5000)
                .anyMatch(
                    seed ->
                        new SimulatedImport(seed, others)
                            .run()
                            .violations
                            .toString()
                            .contains(harm)))
        .isTrue();
  }
}
