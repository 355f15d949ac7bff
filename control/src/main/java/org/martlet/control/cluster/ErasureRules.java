package org.martlet.control.cluster;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingRule;
import org.martlet.control.layout.Pending;

/// What the two rings of a policy with erasure coding must be like.
final class ErasureRules {
  private ErasureRules() {}

  /// Row i has fragment i: with other rows, or a device in two of them, no fragment would be found.
  static RingRule ofFragments(String policy, Scheme scheme) {
    int count = scheme.fragments();
    return ring ->
        ring.rows() == count && fewestPrimaries(ring) == count
            ? Optional.empty()
            : Optional.of(fault(policy, scheme, "exactly", count, ring));
  }

  /// @param shrinks whether the ring may have lost so many devices that it has a replica on each:
  ///     the cluster's record may lie there, and no machine can join without it
  static RingRule ofRecords(String policy, Scheme scheme, BooleanSupplier shrinks) {
    int count = scheme.parity() + 1;
    return ring ->
        fewestPrimaries(ring)
                >= (shrinks.getAsBoolean() ? Math.min(count, ring.devices().size()) : count)
            ? Optional.empty()
            : Optional.of(fault(policy, scheme, "at least", count, ring));
  }

  private static String fault(String policy, Scheme scheme, String bound, int count, Ring ring) {
    return "the policy %s has erasure coding %s, so this ring needs %s %d replicas, each on a device of its own, but it has %s on %d: use martlet ring-builder set_replicas %d, and rebalance"
        .formatted(
            policy,
            scheme,
            bound,
            count,
            Pending.number(ring.replicaCount()),
            fewestPrimaries(ring),
            count);
  }

  private static int fewestPrimaries(Ring ring) {
    return IntStream.range(0, ring.partitionCount())
        .map(part -> ring.primaries(new PartitionId(part)).size())
        .min()
        .orElse(0);
  }
}
