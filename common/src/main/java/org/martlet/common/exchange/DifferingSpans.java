package org.martlet.common.exchange;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.martlet.common.exchange.RowExchange.Terms;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowSpan;

/// Finds the differences between a large listing on two devices, by comparing smaller and smaller
/// blocks. The cost depends on the differences, not on the number of rows.
///
/// Threads: one.
final class DifferingSpans {
  /// Blocks of some 65,000 rows, then of some 250. A page of rows has a few of the latter.
  private static final List<Integer> EDGES = List.of(16, 8);

  private final Terms terms;
  private final ListingRows local;
  private final ListingRows peer;
  private final ObjectHash listing;

  DifferingSpans(Terms terms, ListingRows local, ListingRows peer, ObjectHash listing) {
    this.terms = terms;
    this.local = local;
    this.peer = peer;
    this.listing = listing;
  }

  /// The differing spans, in the order of names. If the work ends early, this includes everything
  /// that was not compared.
  List<RowSpan> find(RowSpan whole) throws ReplicaFault, LocalFault {
    List<RowSpan> spans = List.of(whole);
    for (int edge : EDGES) {
      List<RowSpan> closer = new ArrayList<>();
      for (RowSpan span : spans) {
        compare(span, edge, closer);
      }
      spans = closer;
    }
    return spans;
  }

  private void compare(RowSpan span, int edge, List<RowSpan> differing)
      throws ReplicaFault, LocalFault {
    Optional<RowSpan> rest = Optional.of(span);
    while (rest.isPresent()) {
      RowSpan from = rest.get();
      Optional<RowBlocks> ours = Optional.empty();
      Optional<RowBlocks> theirs = Optional.empty();
      if (terms.goesOn().getAsBoolean()) {
        ours = LocalFault.in(() -> local.blocks(listing, from, edge));
        theirs = peer.blocks(listing, from, edge);
      }
      if (ours.isEmpty() || theirs.isEmpty()) {
        differing.add(from);
        return;
      }
      RowBlocks.Difference found = RowBlocks.compare(ours.get(), theirs.get(), from);
      differing.addAll(found.differing());
      rest = found.rest();
    }
  }
}
