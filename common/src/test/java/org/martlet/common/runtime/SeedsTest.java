package org.martlet.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class SeedsTest {
  private static long[] seeds(Map<String, String> given) {
    Properties options = new Properties();
    options.putAll(given);
    return Seeds.choose(options, 1, 2, 3);
  }

  @Test
  void furtherSeedsComeAfterTheFixedOnes() {
    assertThat(seeds(Map.of())).containsExactly(1, 2);
    assertThat(seeds(Map.of("sim.further", "70"))).containsExactly(1, 2, 70, 71, 72);
  }

  @Test
  void aSeedIsReplayedAloneOrBeginsARun() {
    assertThat(seeds(Map.of("sim.seed", "1"))).containsExactly(1);
    assertThat(seeds(Map.of("sim.seed", "8", "sim.seeds", "2"))).containsExactly(8, 9);
  }
}
