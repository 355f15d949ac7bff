package org.martlet.replicator.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.runtime.Seeds;

/// The real repair and sweeper on simulated machines: writers that die or commit late, overwrites,
/// rewrites, long reads, lost disks that may return, rot, full disks, cuts, changes of both rings,
/// skewed clocks.
///
/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Tag("short")
@Tag("simulations")
class ErasureSimTest {
  private static final List<Scheme> SCHEMES =
      List.of(new Scheme(2, 1), new Scheme(2, 2), new Scheme(4, 2), Scheme.copies(3));

  private static final long FIRST_SEED = 10;

  /// About one story in three has a record that returns without its body. A run goes on with
  /// further seeds until it has met one.
  private static final int FURTHER_SEEDS = 12;

  @Test
  void noBodyIsLostAndNoneIsLeftBehind() {
    long[] seeds = Seeds.from(FIRST_SEED, 2, 13);
    long swept = 0;
    long orphans = 0;
    long rebuilt = 0;
    long handedOver = 0;
    int most = seeds.length > 1 ? seeds.length + FURTHER_SEEDS : 1;
    for (int i = 0; i < seeds.length || (orphans == 0 && i < most); i++) {
      long seed = i < seeds.length ? seeds[i] : seeds[0] + i;
      Scheme scheme = SCHEMES.get(Math.floorMod(seed, SCHEMES.size()));
      SimCluster cluster = new SimCluster(scheme, scheme.fragments() + 2, seed);
      SimStory story = new SimStory(cluster);
      try {
        story.tell(400, 440);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(
            "replay with -Dsim.seed="
                + seed
                + ": "
                + scheme
                + " at "
                + cluster.clock.instant()
                + ": "
                + e.getMessage(),
            e);
      }
      swept += story.swept;
      orphans += cluster.nodes.stream().mapToLong(node -> node.records.orphans).sum();
      rebuilt += cluster.sum(status -> status.done().rebuilt());
      handedOver += cluster.sum(status -> status.done().handedOver());
    }
    if (seeds.length > 1) {
      assertThat(List.of(swept, orphans, rebuilt, handedOver)).doesNotContain(0L);
    }
  }
}
