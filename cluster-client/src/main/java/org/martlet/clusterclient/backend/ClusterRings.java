package org.martlet.clusterclient.backend;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.RingHolder;

/// The rings of a cluster.
///
/// @param account where accounts are
/// @param container where containers are
/// @param objects where objects are, by the storage policy's index
/// @param fragments where the fragments of the policies with erasure coding are
public record ClusterRings(
    RingHolder account,
    RingHolder container,
    Map<Integer, RingHolder> objects,
    Map<Integer, RingHolder> fragments) {
  /// The maps are not copied: they grow when a policy is added to the running cluster.
  public ClusterRings {
    objects = Collections.unmodifiableMap(objects);
    fragments = Collections.unmodifiableMap(fragments);
  }

  /// The rings of a cluster without erasure coding.
  public ClusterRings(RingHolder account, RingHolder container, Map<Integer, RingHolder> objects) {
    this(account, container, objects, Map.of());
  }

  /// The body ring of a policy: its fragment ring, or its object ring if it is replicated.
  public Optional<RingHolder> bodies(int policy) {
    return object(policy).map(records -> fragments.getOrDefault(policy, records));
  }

  Optional<RingHolder> object(int policy) {
    @Nullable RingHolder holder = objects.get(policy);
    return Optional.ofNullable(holder);
  }

  /// The rings whose devices belong to object servers, by the names under which servers report.
  Map<String, RingHolder> ofObjectServers() {
    Map<String, RingHolder> named = new HashMap<>();
    objects.forEach((policy, ring) -> named.put(StoragePolicy.ringName(policy), ring));
    fragments.forEach((policy, ring) -> named.put(StoragePolicy.fragmentRingName(policy), ring));
    return named;
  }
}
