package org.martlet.replicator.fragment;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.martlet.common.fragment.FragmentDigest;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.roots.Roots;
import org.martlet.replicator.plan.Leaf;
import org.martlet.replicator.run.KnownRoots;

/// The digests of partitions on their primaries, as far as they are known without a request.
///
/// - Threads: one.
final class KnownDigests {
  private final KnownRoots look;
  private final Peers peers;
  private final Set<PartitionId> wanted;
  private final Map<RingDevice, Optional<ListMultimap<PartitionId, FragmentDigest>>> byDevice =
      new HashMap<>();

  /// @param wanted of which the local device is a primary
  KnownDigests(KnownRoots look, Peers peers, Collection<PartitionId> wanted) {
    this.look = look;
    this.peers = peers;
    this.wanted = Set.copyOf(wanted);
  }

  /// The digests of an answer about fragments.
  static Optional<List<FragmentDigest>> in(Optional<Roots> answer) {
    return answer.orElse(null) instanceof Roots.OfFragments fragments
        ? Optional.of(fragments.digests())
        : Optional.empty();
  }

  /// What the primaries that answer have of a wanted partition; empty if one of them is not known.
  Optional<Digests> of(PartitionId partition) throws LocalFault {
    Map<Place, FragmentDigest> byPlace = new LinkedHashMap<>();
    for (RingDevice primary : peers.ring().primaries(partition)) {
      if (!byDevice.containsKey(primary)) {
        byDevice.put(primary, read(primary));
      }
      Optional<ListMultimap<PartitionId, FragmentDigest>> known =
          byDevice.getOrDefault(primary, Optional.empty());
      if (known.isEmpty()) {
        return Optional.empty();
      }
      known.get().get(partition).forEach(one -> byPlace.put(new Place(primary, one.index()), one));
    }
    return Optional.of(new Digests(Leaf.of(partition, peers.ring().partPower()), byPlace));
  }

  private Optional<ListMultimap<PartitionId, FragmentDigest>> read(RingDevice primary)
      throws LocalFault {
    // This sends nothing, but notes a silent device as missed.
    if (peers.ask(primary, device -> true).isEmpty()) {
      return Optional.of(ImmutableListMultimap.of());
    }
    return in(look.of(primary))
        .map(
            all ->
                Multimaps.index(
                    all.stream()
                        .filter(one -> one.count() > 0 && wanted.contains(one.partition()))
                        .iterator(),
                    FragmentDigest::partition));
  }
}
