package org.martlet.replicator.listing;

import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.martlet.common.exchange.ListingRows;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.run.Pass;
import org.martlet.replicator.run.Space;

/// What a device that is no primary may hand over of one listing. The primaries do not wait for it
/// before they forget a deletion. So, as with objects, it holds back what is older than the reclaim
/// age and unknown to all of them, unless a new ring explains that.
///
/// - Cost: a summary from each primary. Rows of a container are looked up only if a primary has
///   forgotten more than this device.
/// - Source: `docs/adr/0006-old-data-is-held-unless-a-ring-moved-it.md`.
/// - Threads: one.
final class OfferedRows implements ListingRows {
  private final Pass pass;
  private final ListingRows local;

  /// The primaries that answer, and remember the listing from this device's time.
  private final Map<RingDevice, ListingRows> witnesses = new LinkedHashMap<>();

  /// A live row with fewer ticks needs a witness.
  private long doubtedBefore;

  private boolean isUnknown;
  private boolean holdsRows;
  private boolean lacksAnswer;

  private OfferedRows(Pass pass, ListingRows local) {
    this.pass = pass;
    this.local = local;
  }

  static OfferedRows of(
      Pass pass,
      ListingRows local,
      ObjectHash listing,
      Summary ours,
      List<RingDevice> primaries,
      Function<RingDevice, ? extends ListingRows> peers) {
    OfferedRows offer = new OfferedRows(pass, local);
    Timestamp old = pass.ages().heldBefore();
    if (old.isAfter(ours.past().created()) && !pass.full().haveAllLeft(listing)) {
      primaries.stream()
          .filter(pass::mayAsk)
          .forEach(primary -> offer.hear(primary, peers.apply(primary), listing, ours.past()));
      offer.isUnknown =
          offer.witnesses.isEmpty()
              && old.isAfter(ours.past().put())
              && ours.deleted().equals(Timestamp.ZERO);
    }
    return offer;
  }

  private void hear(RingDevice primary, ListingRows there, ObjectHash listing, Past ours) {
    try {
      Optional<Past> theirs =
          there
              .summary(listing, RowSpan.ALL)
              .map(Summary::past)
              .filter(past -> !past.created().isAfter(ours.put()));
      if (theirs.isPresent()) {
        witnesses.put(primary, there);
        // An account does not note what it forgets.
        if (theirs.get().forgotten().isAfter(ours.forgotten())
            || pass.progress().space().equals(Space.ACCOUNTS)) {
          doubtedBefore = pass.ages().heldBefore().ticks();
        }
      }
    } catch (ReplicaFault e) {
      lacksAnswer = true;
      pass.failed(primary, e);
    }
  }

  /// Whether the whole listing is held back.
  boolean isUnknown() {
    return isUnknown;
  }

  /// Whether a primary that has failed may know what is held back.
  boolean lacksAnswer() {
    return lacksAnswer;
  }

  /// Whether an exchange has gone without a row.
  boolean holdsRows() {
    return holdsRows;
  }

  @Override
  public Optional<RowDigest.Page> rows(ObjectHash listing, BitSet leaves, RowSpan span, int limit)
      throws ReplicaFault {
    return local
        .rows(listing, leaves, span, limit)
        .map(page -> offered(listing, leaves, span.after(), page));
  }

  private RowDigest.Page offered(
      ObjectHash listing, BitSet leaves, String after, RowDigest.Page page) {
    Set<String> unknown =
        page.rows().stream()
            .filter(row -> !row.deleted() && row.ticks() < doubtedBefore)
            .map(RowDigest::name)
            .collect(Collectors.toCollection(HashSet::new));
    witnesses.forEach(
        (primary, there) -> {
          try {
            if (!unknown.isEmpty() && pass.mayAsk(primary)) {
              removeKnown(
                  there,
                  listing,
                  leaves,
                  new RowSpan(after, page.rows().getLast().name()),
                  unknown);
            }
          } catch (ReplicaFault e) {
            lacksAnswer = true;
            pass.failed(primary, e);
          }
        });
    holdsRows |= !unknown.isEmpty();
    return new RowDigest.Page(
        page.rows().stream().filter(row -> !unknown.contains(row.name())).toList(),
        page.lookedAt());
  }

  private static void removeKnown(
      ListingRows there, ObjectHash listing, BitSet leaves, RowSpan span, Set<String> names)
      throws ReplicaFault {
    String after = span.after();
    do {
      Optional<RowDigest.Page> page =
          there.rows(listing, leaves, new RowSpan(after, span.to()), ListingExchange.PAGE);
      page.ifPresent(known -> known.rows().forEach(row -> names.remove(row.name())));
      after = page.map(RowDigest.Page::lookedAt).orElse("");
    } while (!after.isEmpty() && RowNames.compare(after, span.to()) < 0);
  }

  @Override
  public Optional<Summary> summary(ObjectHash listing, RowSpan span) throws ReplicaFault {
    return local.summary(listing, span);
  }

  @Override
  public Optional<RowBlocks> blocks(ObjectHash listing, RowSpan span, int edge)
      throws ReplicaFault {
    return local.blocks(listing, span, edge);
  }

  @Override
  public Optional<ListingPart> fetch(ObjectHash listing, List<String> names) throws ReplicaFault {
    return local.fetch(listing, names);
  }

  @Override
  public boolean merge(ObjectHash listing, ListingPart part, boolean report) throws ReplicaFault {
    return local.merge(listing, part, report);
  }
}
