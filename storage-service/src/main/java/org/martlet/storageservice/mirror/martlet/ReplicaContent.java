package org.martlet.storageservice.mirror.martlet;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Optional;
import org.martlet.common.fsck.FsckFinding.Kind;
import org.martlet.common.http.Body;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.content.ContentRepair;

/// Keeps a destination from vouching for a version whose parts, segments or fragments it has lost.
record ReplicaContent(ContentRepair repair, Caller caller, ObjectPath path, Appraisal appraisal) {
  /// So many numbers of parts fit into the text of a receipt.
  private static final int MAX_ASKED = 50;

  private static final String SEGMENT_LOST =
      "The destination has lost one of its segments. Resync the bucket of the segments, and then this one.";

  /// @param receipt what the records alone say
  Receipt afterComparing(Receipt receipt) throws InterruptedException {
    return damage(receipt)
        .map(
            kind ->
                kind == Kind.SEGMENT_LOST
                    ? SEGMENT_LOST
                    : "The destination has lost some of its bytes. A resync sends them again.")
        .map(text -> new Receipt(Receipt.Kind.ABSENT, text))
        .orElse(receipt);
  }

  /// @param receipt what the records alone say
  Receipt afterApplying(Receipt receipt) throws InterruptedException {
    Optional<Kind> damage = damage(receipt);
    if (damage.isEmpty()) {
      return receipt;
    }
    if (damage.get() == Kind.SEGMENT_LOST) {
      return new Receipt(Receipt.Kind.PARTLY, SEGMENT_LOST, receipt.shown(), List.of());
    }
    List<Integer> lost = repair.lostPieces(caller, path, appraisal.head());
    return lost.isEmpty()
        ? new Receipt(Receipt.Kind.LATER, "The version has just changed at the destination.")
        : new Receipt(
            Receipt.Kind.NEEDS_PIECES, Joiner.on(' ').join(Iterables.limit(lost, MAX_ASKED)));
  }

  void store(int piece, Body bytes) throws InterruptedException {
    repair.store(caller, path, appraisal.head(), piece, bytes);
  }

  /// Only a receipt which says that the body is here can be wrong about it.
  private Optional<Kind> damage(Receipt receipt) throws InterruptedException {
    boolean claimsBody =
        switch (receipt.kind()) {
          case SAME, CHANGED, AHEAD, PARTLY -> appraisal.offer().state().content().isPresent();
          case ABSENT, NEEDS_BODY, NEEDS_PIECES, HIDES, REFUSED, LATER -> false;
        };
    return claimsBody ? repair.damage(caller, path, appraisal.head()) : Optional.empty();
  }
}
