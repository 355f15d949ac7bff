package org.martlet.replicator.fragment;

import java.util.Optional;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingHolder;
import org.martlet.replicator.run.Space;

/// The ring that holds the bodies of a policy.
///
/// @param erasure empty for a replicated policy, whose object ring holds whole copies
public record BodyRing(int policy, Optional<Scheme> erasure, RingHolder rings) {
  public Space space() {
    return new Space(erasure.isPresent() ? Space.Kind.FRAGMENTS : Space.Kind.BODIES, policy);
  }

  /// With a fractional replica count, that of the partitions with fewer replicas.
  Scheme scheme(Ring ring) {
    return erasure.orElseGet(
        () ->
            Scheme.copies(
                Math.clamp(
                    Math.min((long) ring.replicaCount(), ring.devices().size()),
                    1,
                    Scheme.MAX_FRAGMENTS)));
  }

  Homes homes(Ring ring, PartitionId partition) {
    return new Homes(scheme(ring), ring.primaries(partition));
  }
}
