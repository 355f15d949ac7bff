package org.martlet.containerserver.listing;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Digest;
import org.martlet.containerserver.listing.BlockParts.Part;
import org.martlet.containerserver.listing.row.BlockEnd;
import org.martlet.containerserver.listing.row.ListingId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the rows of one listing with its [BlockEnd]s in a snapshot, from a settled end on, and
/// mends the ends in a later commit. Changes of rows in between do not matter.
///
/// Threads: one that reads, and then the committer.
final class BlockFindings {
  private static final Logger LOG = LoggerFactory.getLogger(BlockFindings.class);

  private final ListingId id;
  private final List<Part> withoutEnd = new ArrayList<>();
  private final List<Finding> unsettled = new ArrayList<>();
  private final List<Finding> wrong = new ArrayList<>();

  /// By which the ends differ from the rows, since the last settled end.
  private Digest error = Digest.ZERO;

  private record Finding(String name, Digest error) {}

  BlockFindings(ListingId id) {
    this.id = id;
  }

  /// Call this before another walk, which is further on in the listing.
  void beginAtSettled() {
    error = Digest.ZERO;
  }

  /// Reads the rows of the next part.
  ///
  /// @return its last name
  String check(BlockWalk walk) throws KeyValueFault {
    Part part = walk.read();
    BlockEnd end = walk.passed();
    error = error.xor(part.digest()).xor(end == null ? Digest.ZERO : end.digest());
    if (end == null) {
      if (part.edge() >= BlockEnd.EDGE) {
        withoutEnd.add(part);
      }
    } else if (!end.isSettled()) {
      unsettled.add(new Finding(part.last(), error));
    } else if (!error.equals(Digest.ZERO)) {
      LOG.error(
          "the listing of {} has a block whose rows differ from their stored digest, which is"
              + " corrected; the database may have lost rows: check the disk",
          id);
      wrong.add(new Finding(part.last(), error));
      error = Digest.ZERO;
    }
    return part.last();
  }

  /// @param transaction has no other change of this listing
  void mend(ListingTransaction transaction) throws KeyValueFault {
    if ((withoutEnd.isEmpty() && unsettled.isEmpty() && wrong.isEmpty())
        || transaction.info(id) == null) {
      return;
    }
    try (BlockEdits edits = new BlockEdits(transaction.stored(), id, LastSeeks.Seek.NONE)) {
      for (Finding finding : unsettled) {
        edits.settle(finding.name, finding.error);
      }
      for (Finding finding : wrong) {
        edits.add(finding.name, finding.error);
      }
      for (Part part : withoutEnd) {
        edits.begin(part.last(), part.edge());
      }
      transaction.write(edits::writeTo);
    }
  }
}
