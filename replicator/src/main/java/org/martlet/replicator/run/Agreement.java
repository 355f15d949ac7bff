package org.martlet.replicator.run;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.martlet.common.model.Digest;
import org.martlet.common.model.PartitionId;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.roots.Roots;
import org.martlet.replicator.plan.PassStep;

/// Finds the partitions in which a local device and a peer are equal, by roots that are known.
final class Agreement {
  private Agreement() {}

  /// The partitions of a step that were equal in neither of two looks. A write on its way makes a
  /// difference in one of them.
  static List<PartitionId> open(KnownRoots look, PassStep.Compare step) throws LocalFault {
    Optional<List<PartitionId>> first = differing(look.own(), look.of(step.peer()), step.shared());
    if (first.isEmpty() || first.get().isEmpty()) {
      return first.orElse(step.shared());
    }
    KnownRoots later = look.again();
    return differing(later.own(), later.of(step.peer()), first.get()).orElse(first.get());
  }

  /// The partitions of a step in which the peer did not have exactly these digests.
  static List<PartitionId> open(
      SortedMap<PartitionId, Digest> ours, KnownRoots look, PassStep.Compare step)
      throws LocalFault {
    return look.of(step.peer()).orElse(null) instanceof Roots.OfRecords theirs
        ? step.shared().stream()
            .filter(one -> !ours.getOrDefault(one, Digest.ZERO).equals(digest(theirs, one)))
            .toList()
        : step.shared();
  }

  /// Empty unless both are known.
  private static Optional<List<PartitionId>> differing(
      Optional<Roots> own, Optional<Roots> peer, List<PartitionId> partitions) {
    return own.orElse(null) instanceof Roots.OfRecords ours
            && peer.orElse(null) instanceof Roots.OfRecords theirs
        ? Optional.of(
            partitions.stream()
                .filter(one -> !digest(ours, one).equals(digest(theirs, one)))
                .toList())
        : Optional.empty();
  }

  private static Digest digest(Roots.OfRecords roots, PartitionId partition) {
    return roots.digests().getOrDefault(partition.value(), Digest.ZERO);
  }
}
