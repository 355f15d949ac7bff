package org.martlet.replicator.listing;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.exchange.HttpListingRows;
import org.martlet.common.exchange.ListingRows;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.replication.DropAnswer;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.ListingEntry;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.ReclaimAnswer;
import org.martlet.common.replication.RowBlocks;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowSpan;
import org.martlet.replicator.run.http.HttpReplica;

/// The listings of a device, over HTTP at the port of their service.
///
/// An answer may have only what was requested. Hashes out of the range or out of order are
/// a fault of kind PROTOCOL.
///
/// - Source: docs/internals/protocol/replication.md.
public final class HttpListingReplica extends HttpReplica implements ListingReplica {
  private static final int MAX_JSON_ANSWER = 64 << 10;

  private final ListingRows rows;

  public HttpListingReplica(DeviceCalls calls) {
    super(calls, null);
    this.rows = HttpListingRows.forReplication(calls);
  }

  @Override
  public ListingRows asStandIn() {
    return HttpListingRows.forStandIn(calls());
  }

  @Override
  public Listed listings(HashRange range, int limit) throws ReplicaFault {
    String path =
        path(
            "/replication/listings",
            "from",
            range.first().toString(),
            "to",
            range.last().toString(),
            "limit",
            Integer.toString(limit));
    return calls().get(path, ListingEntry.MAX_BYTES, answer -> listed(answer, range));
  }

  private static Listed listed(DeviceCalls.Answer answer, HashRange range) {
    List<ListingEntry> entries = ListingEntry.decode(answer.body());
    @Nullable ObjectHash before = null;
    for (ListingEntry entry : entries) {
      if (!range.contains(entry.hash())
          || (before != null && before.compareTo(entry.hash()) >= 0)) {
        throw new IllegalArgumentException("a listing is out of order: " + entry.hash());
      }
      before = entry.hash();
    }
    Optional<ObjectHash> next =
        Optional.ofNullable(answer.headers().get(BackendHeaders.NEXT_HASH)).map(ObjectHash::parse);
    ObjectHash least = before == null ? range.first() : before;
    if (next.isPresent() && (next.get().compareTo(least) <= 0 || !range.contains(next.get()))) {
      throw new IllegalArgumentException("the listings would go on at " + next.get());
    }
    return new Listed(entries, next, answer.isPrimary());
  }

  @Override
  public Optional<Summary> summary(ObjectHash listing, RowSpan span) throws ReplicaFault {
    return rows.summary(listing, span);
  }

  @Override
  public Optional<RowBlocks> blocks(ObjectHash listing, RowSpan span, int edge)
      throws ReplicaFault {
    return rows.blocks(listing, span, edge);
  }

  @Override
  public Optional<RowDigest.Page> rows(ObjectHash listing, BitSet leaves, RowSpan span, int limit)
      throws ReplicaFault {
    return rows.rows(listing, leaves, span, limit);
  }

  @Override
  public Optional<ListingPart> fetch(ObjectHash listing, List<String> names) throws ReplicaFault {
    return rows.fetch(listing, names);
  }

  @Override
  public boolean merge(ObjectHash listing, ListingPart part, boolean report) throws ReplicaFault {
    return rows.merge(listing, part, report);
  }

  @Override
  public boolean drop(ObjectHash listing, Digest digest) throws ReplicaFault {
    String path =
        path("/replication/drop", "hash", listing.toString(), "digest", digest.toString());
    return calls()
        .post(
            path,
            new byte[0],
            MAX_JSON_ANSWER,
            answer -> answer.json(DropAnswer.class).leavesNothing());
  }

  @Override
  public ReclaimStep reclaim(ReclaimFrom from, Timestamp before) throws ReplicaFault {
    return reclaim("/replication/reclaim", from, before);
  }

  @Override
  public ReclaimStep reclaimAlone(ReclaimFrom from, Timestamp before) throws ReplicaFault {
    return reclaim("/replication/reclaim-alone", from, before);
  }

  private ReclaimStep reclaim(String what, ReclaimFrom from, Timestamp before) throws ReplicaFault {
    HashRange range = from.range();
    String path =
        path(
            what,
            "from",
            range.first().toString(),
            "to",
            range.last().toString(),
            "after",
            PercentCoding.encode(from.after()),
            "before",
            before.internal());
    return calls().post(path, new byte[0], MAX_JSON_ANSWER, answer -> step(answer, range));
  }

  private static ReclaimStep step(DeviceCalls.Answer answer, HashRange range) {
    ReclaimAnswer told = answer.json(ReclaimAnswer.class);
    Optional<ReclaimFrom> next =
        told.next()
            .filter(range::contains)
            .map(at -> new ReclaimFrom(new HashRange(at, range.last()), told.after().orElse("")));
    return new ReclaimStep(told.rows(), told.listings(), next);
  }
}
