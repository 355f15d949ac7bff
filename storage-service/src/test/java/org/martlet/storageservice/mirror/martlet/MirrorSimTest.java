package org.martlet.storageservice.mirror.martlet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.runtime.Seeds;

/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Tag("short")
@Tag("simulations")
class MirrorSimTest {
  private static Map<String, Long> firstSeeds(long[] seeds, boolean hasHorizon) throws Exception {
    Map<String, Long> first = new TreeMap<>();
    for (long seed : seeds) {
      new SimulatedSites(seed, hasHorizon).run().forEach(found -> first.putIfAbsent(found, seed));
    }
    return first;
  }

  @Test
  void bothSitesConvergeAndNothingComesBack() throws Exception {
    assertThat(firstSeeds(Seeds.from(1, 50, 3000), true)).isEmpty();
  }

  @Test
  void withoutTheHorizonALongOutageUndoesRemovals() throws Exception {
    assertThat(firstSeeds(LongStream.range(1, 60).toArray(), false))
        .containsKeys("a removal has not arrived", "a removed version is back");
  }
}
