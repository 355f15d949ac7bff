package org.martlet.containerserver.listing;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Digest;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;

/// The digests of a span of one listing, part by part in the order of names.
interface BlockParts {
  /// @param last its last name; [RowNames#PAST_ALL] at the end of the listing
  /// @param edge of its last row; 0 if it ends within a block
  record Part(String last, int edge, Digest digest) {}

  /// The rows after the last part, up to the end of their block or of the span.
  Part next() throws KeyValueFault;

  /// Joins the parts to the blocks that a replica asks for.
  ///
  /// @param edge the least [StateHasher#edge] of the rows that end blocks
  /// @param end the answer ends there, but not before the first block
  default RowBlocks join(RowSpan span, int edge, ScanLimit end) throws KeyValueFault {
    List<RowBlocks.Block> found = new ArrayList<>();
    String to = RowNames.orPastAll(span.to());
    String at = span.after();
    Digest sum = Digest.ZERO;
    while (!at.equals(to) && (found.isEmpty() || !end.isReached())) {
      Part part = next();
      sum = sum.xor(part.digest);
      at = part.last;
      if (part.edge >= edge || at.equals(to)) {
        found.add(new RowBlocks.Block(RowNames.orEmpty(at), sum));
        end.found(at.length());
        sum = Digest.ZERO;
      }
    }
    return new RowBlocks(found);
  }
}
