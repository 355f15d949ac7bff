package org.martlet.common.exchange;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.ListingSummary;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowSpan;

/// The rows of the containers, or of the accounts, on one device.
///
/// - Errors: [ReplicaFault]; every request may be repeated.
/// - Threads: any that may block.
public interface ListingRows {
  /// One listing.
  ///
  /// @param deleted when it was deleted; [Timestamp#ZERO] if it exists
  /// @param large whether the device offers to compare its rows by [#blocks]
  record Summary(ListingSummary digests, Timestamp deleted, boolean large, Past past) {}

  /// How far a replica remembers.
  ///
  /// @param created the earliest creation
  /// @param put the latest PUT or POST
  /// @param forgotten the latest clock of a container's rows that were reclaimed
  record Past(Timestamp created, Timestamp put, Timestamp forgotten) {

    /// @throws IllegalArgumentException if a clock is missing or malformed
    static Past of(Headers headers) {
      return new Past(
          Timestamp.parse(headers.getOr(BackendHeaders.STORED_TIMESTAMP, "missing")),
          Timestamp.parse(headers.getOr(BackendHeaders.PUT_TIMESTAMP, "missing")),
          Timestamp.parse(headers.getOr(BackendHeaders.FORGOTTEN, "missing")));
    }

    public void write(Headers headers) {
      headers.set(BackendHeaders.STORED_TIMESTAMP, created.internal());
      headers.set(BackendHeaders.PUT_TIMESTAMP, put.internal());
      headers.set(BackendHeaders.FORGOTTEN, forgotten.internal());
    }
  }

  /// The digests of the whole listing; empty if the device has none.
  ///
  /// @param span the rows that will be compared, which [Summary#large] is about
  Optional<Summary> summary(ObjectHash listing, RowSpan span) throws ReplicaFault;

  /// Digests of a listing's rows, including deleted ones, by blocks of neighbours. The answer
  /// covers as much of the span as one request allows. Empty if there is no such listing.
  ///
  /// @param edge blocks have about 2^edge rows, or more
  Optional<RowBlocks> blocks(ObjectHash listing, RowSpan span, int edge) throws ReplicaFault;

  /// Rows from some parts of a listing's names, including deleted ones; empty if there is no such
  /// listing.
  ///
  /// @param leaves the parts, of [ListingSummary#LEAVES]
  /// @param span where the page begins, and where the last page ends
  /// @param limit 1 to [RowDigest.Page#MAX_ROWS]
  Optional<RowDigest.Page> rows(ObjectHash listing, BitSet leaves, RowSpan span, int limit)
      throws ReplicaFault;

  /// The listing's own state and whole rows, as many as fit into one answer, in the order of the
  /// request. Rows that no longer exist are left out. Empty if there is no such listing.
  ///
  /// @param names at most [org.martlet.common.replication.RowNames#MAX_NAMES]
  Optional<ListingPart> fetch(ObjectHash listing, List<String> names) throws ReplicaFault;

  /// Merges a part into a listing, which is created if it is missing; durable on return.
  ///
  /// @param report whether the device must report a container to its account even if it learns
  ///     nothing new
  /// @return whether the device is a primary of the listing by its own ring; if not, it stored
  ///     nothing
  boolean merge(ObjectHash listing, ListingPart part, boolean report) throws ReplicaFault;
}
