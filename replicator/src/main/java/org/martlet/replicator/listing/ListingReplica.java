package org.martlet.replicator.listing;

import java.util.List;
import java.util.Optional;
import org.martlet.common.exchange.ListingRows;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ListingEntry;
import org.martlet.replicator.run.Replica;

/// The containers, or the accounts, on one device.
public interface ListingReplica extends Replica, ListingRows {
  /// Listings of a range in the order of their hashes.
  ///
  /// @param next where the next page begins; empty at the end of the range
  /// @param isPrimary whether, by its own ring, the device is a primary of the partition in which
  ///     the range begins
  record Listed(List<ListingEntry> entries, Optional<ObjectHash> next, boolean isPrimary) {}

  /// @param limit 1 to [ListingEntry#MAX_ENTRIES]
  Listed listings(HashRange range, int limit) throws ReplicaFault;

  /// Removes a whole listing if it has not changed.
  ///
  /// @param digest of the whole listing when it was given away
  /// @return whether it is gone
  boolean drop(ObjectHash listing, Digest digest) throws ReplicaFault;

  /// Where a reclaim begins or continues.
  ///
  /// @param after the name in the range's first listing after which it continues; empty for the
  ///     whole listing
  record ReclaimFrom(HashRange range, String after) {}

  /// @param next empty at the end of the range
  record ReclaimStep(long rows, long listings, Optional<ReclaimFrom> next) {}

  /// Removes rows and listings that were deleted before a moment, as many as one request allows.
  ReclaimStep reclaim(ReclaimFrom from, Timestamp before) throws ReplicaFault;

  /// Removes rows of containers that were deleted before a moment, although another replica may not
  /// know the deletion. The device remembers enough to tell that replica again.
  ReclaimStep reclaimAlone(ReclaimFrom from, Timestamp before) throws ReplicaFault;

  /// The rows of the same device, which also takes listings that belong elsewhere.
  default ListingRows asStandIn() {
    return this;
  }
}
