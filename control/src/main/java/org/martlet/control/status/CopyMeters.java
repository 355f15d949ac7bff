package org.martlet.control.status;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.control.status.ClusterStatus.PolicyCopies;

/// The copies that are online, as metrics of a proxy that watches the cluster.
///
/// - Threads: any.
final class CopyMeters {
  private final StoragePolicies policies;
  private final MeterRegistry registry;
  private final Set<Integer> registered = ConcurrentHashMap.newKeySet();
  private volatile ClusterStatus.@Nullable Copies last;

  CopyMeters(StoragePolicies policies, MeterRegistry registry) {
    this.policies = policies;
    this.registry = registry;
  }

  void registerNew() {
    policies.all().stream()
        .filter(policy -> registered.add(policy.index()))
        .forEach(this::register);
  }

  private void register(StoragePolicy policy) {
    String index = Integer.toString(policy.index());
    Gauge.builder(
            "martlet.console.copies.online",
            this,
            of -> of.fewest(policy.index(), PolicyCopies::online))
        .description("replicas that every object of the policy has online, as of the last minute")
        .tag("policy", index)
        .register(registry);
    Gauge.builder(
            "martlet.console.copies.after.stop",
            this,
            of -> of.fewest(policy.index(), PolicyCopies::afterStop))
        .description("replicas that every object still has if one more machine stops")
        .tag("policy", index)
        .register(registry);
  }

  /// @param copies null if no server answers
  void set(ClusterStatus.@Nullable Copies copies) {
    last = copies;
    registerNew();
  }

  private double fewest(int policy, Function<PolicyCopies, List<Long>> counts) {
    ClusterStatus.Copies copies = last;
    return copies == null
        ? Double.NaN
        : copies.policies().stream()
            .filter(one -> one.policy() == policy)
            .mapToDouble(one -> CopyWords.fewest(counts.apply(one)))
            .findFirst()
            .orElse(Double.NaN);
  }
}
