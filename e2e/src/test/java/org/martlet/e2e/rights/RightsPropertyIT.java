package org.martlet.e2e.rights;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.common.runtime.Seeds;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;

/// Random policies, ACLs, locks and requests in both APIs. After each step:
///
/// - what is denied has not happened, by whatever route
/// - no locked version has changed or gone
/// - the request has got the [Oracle]'s verdict, so all routes to an effect get the same
///
/// A failure names its seed; `-Dsim.seed=N` replays it, `-Dsim.seeds=N` runs more of them.
@Tag("short")
@Tag("simulations")
@ExtendWith(SharedCluster.class)
class RightsPropertyIT {
  /// Enough to meet each effect both allowed and denied.
  private static final int FEW = 4;

  @Test
  void everyRouteToAnEffectGetsTheVerdictOfTheManual(Tenant tenant, Tenant other) {
    long[] seeds = Seeds.from(1, FEW, 8);
    Set<String> met = new TreeSet<>();
    try (Clients clients = new Clients(tenant, other)) {
      Buckets.createNeighbours(clients, new Bucket(tenant, other, "rights"));
      for (long seed : seeds) {
        Sequence sequence =
            new Sequence(seed, clients, new Bucket(tenant, other, "rights-" + seed), met);
        try {
          sequence.run();
        } catch (AssertionError | RuntimeException e) {
          String text = "-Dsim.seed=%d: %s\n%s".formatted(seed, e.getMessage(), sequence.story());
          throw new AssertionError(text, e);
        }
      }
    }
    if (seeds[0] == 1 && seeds.length >= FEW) {
      List<String> missed =
          Stream.of(Effect.values())
              .flatMap(effect -> Stream.of(effect + " allowed", effect + " denied"))
              .filter(verdict -> !met.contains(verdict))
              .toList();
      assertEquals(List.of(), missed, "cases that no seed has met");
    }
  }
}
