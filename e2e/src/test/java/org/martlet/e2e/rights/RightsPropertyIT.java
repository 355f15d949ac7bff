package org.martlet.e2e.rights;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.martlet.common.runtime.Seeds;
import org.martlet.e2e.SharedCluster;
import org.martlet.e2e.Tenant;
import org.martlet.e2e.machine.Machine;

/// Random bucket policies, identity policies, ACLs, locks, and requests in both APIs. In the suite
/// `simulations`, each goes to either of two proxies. After each step:
///
/// - what is denied has not happened, by whatever route
/// - no locked version has changed or gone, and neither an expiry nor legacy versioning loses one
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
  void everyRouteToAnEffectGetsTheVerdictOfTheManual(Tenant tenant, Tenant other, Machine second)
      throws Exception {
    long[] seeds = Seeds.from(1, FEW, 8);
    Set<String> met = ConcurrentHashMap.newKeySet();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        Clients clients = new Clients(tenant, other, URI.create(second.url()))) {
      Bucket any = new Bucket(tenant, other, "rights");
      Buckets.createNeighbours(clients, any);
      // A change of settings waits for the other proxy's lease, so several seeds run at once.
      for (List<Long> some : Lists.partition(Longs.asList(seeds), FEW)) {
        List<Sequence> sequences =
            some.stream()
                .map(
                    seed ->
                        new Sequence(
                            seed, clients, new Bucket(tenant, other, "rights-" + seed), met))
                .toList();
        setIdentityPolicies(sequences, clients, any);
        for (Future<Object> done :
            threads.invokeAll(
                sequences.stream().map(one -> Executors.callable(one::run)).toList())) {
          if (done.state() == Future.State.FAILED) {
            throw new AssertionError(done.exceptionNow().getMessage(), done.exceptionNow());
          }
        }
      }
    }
    if (seeds[0] == 1 && seeds.length >= FEW) {
      List<String> missed =
          Stream.concat(
                  Stream.of(Effect.values())
                      .flatMap(effect -> Stream.of(effect + " allowed", effect + " denied")),
                  Stream.of(Sequence.ALLOWED_BY_IDENTITY, Sequence.DENIED_BY_IDENTITY))
              .filter(verdict -> !met.contains(verdict))
              .toList();
      assertEquals(List.of(), missed, "cases that no seed has met");
    }
  }

  private static void setIdentityPolicies(List<Sequence> sequences, Clients clients, Bucket any) {
    for (Holder holder : Holder.values()) {
      List<Statement> policy =
          sequences.stream().flatMap(one -> one.statementsOf(holder).stream()).toList();
      clients.manage(holder.set(policy, any));
      clients.manage(holder.attach(any));
    }
  }
}
