package org.martlet.replicator.plan;

import java.util.List;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.RingDevice;

/// One step of a pass.
public sealed interface PassStep {

  /// Bring the data of a partition that belongs elsewhere to all its primaries, then drop it
  /// ([HandoffRule]).
  ///
  /// @param primaries at least one; this device is none of them
  record GiveAway(PartitionId partition, List<RingDevice> primaries) implements PassStep {
    public GiveAway {
      primaries = List.copyOf(primaries);
    }
  }

  /// Compare the root digests of all partitions for which both devices are primaries, and descend
  /// where they differ.
  ///
  /// @param shared at least one. Partitions that this device should restore if the peer has lost
  ///     them come first; each part is in order
  record Compare(RingDevice peer, List<PartitionId> shared) implements PassStep {
    public Compare {
      shared = List.copyOf(shared);
    }
  }
}
