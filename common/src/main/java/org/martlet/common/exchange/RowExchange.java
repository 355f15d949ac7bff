package org.martlet.common.exchange;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.martlet.common.exchange.ListingRows.Summary;
import org.martlet.common.model.Digest;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.replication.ListingPart;
import org.martlet.common.replication.ListingSummary;
import org.martlet.common.replication.RowDigest;
import org.martlet.common.replication.RowNames;
import org.martlet.common.replication.RowSpan;

/// Compares one listing on the local device and on another: first its parts, then the rows of
/// differing parts. Sends the missing rows.
///
/// - An interruption at any point does no harm: both sides keep what they have received.
/// - Threads: one.
public final class RowExchange {
  /// Rows of one page, on each side.
  private static final int PAGE = 2_000;

  private static final RowDigest.Page NONE = new RowDigest.Page(List.of(), "");
  private static final List<Digest> EMPTY = Collections.nCopies(ListingSummary.LEAVES, Digest.ZERO);

  private final Terms terms;
  private final ListingRows local;
  private final ListingRows peer;
  private final ObjectHash listing;
  private boolean stateSent;
  private boolean stateGot;
  private boolean notPrimary;
  private long oldestDifference = Long.MAX_VALUE;

  /// The sides that had no room. They are sent nothing more, and the other direction goes on.
  private boolean peerFull;

  private boolean localFull;

  /// @param lapsedBefore older deletions may be forgotten, so a side that lacks them gets none
  /// @param goesOn whether the exchange is still wanted
  public record Terms(Timestamp lapsedBefore, BooleanSupplier goesOn, Moved moved) {}

  /// Learns of each part that a side has stored.
  public interface Moved {
    void rows(int count, long bytes);
  }

  public RowExchange(Terms terms, ListingRows local, ListingRows peer, ObjectHash listing) {
    this.terms = terms;
    this.local = local;
    this.peer = peer;
    this.listing = listing;
  }

  /// How an exchange ended.
  public enum Outcome {
    /// The side that needed something has it now, durably.
    SAME,
    /// The exchange ended early.
    NOT_YET,

    /// The peer had no room for something.
    PEER_FULL,

    /// The local device had no room for something.
    LOCAL_FULL,
    /// The side that needed something is not a primary by its own ring.
    NOT_PRIMARY
  }

  /// Sends each side what it lacks.
  public Outcome inBothDirections() throws ReplicaFault, LocalFault {
    return run(RowSpan.ALL, true);
  }

  /// Sends the other side what it lacks of a span, and the listing's own state.
  public Outcome thereOnly(RowSpan span) throws ReplicaFault, LocalFault {
    return run(span, false);
  }

  /// Whether the peer has differed in a live local row from before this moment.
  public boolean hasDifferedBefore(Timestamp moment) {
    return oldestDifference < moment.ticks();
  }

  private Outcome run(RowSpan whole, boolean both) throws ReplicaFault, LocalFault {
    Optional<Summary> ours = LocalFault.in(() -> local.summary(listing, whole));
    Optional<Summary> theirs = peer.summary(listing, whole);
    BitSet leaves = differing(leaves(ours), leaves(theirs));
    Deque<RowSpan> spans =
        new ArrayDeque<>(leaves.isEmpty() ? List.of() : spans(whole, ours, theirs));
    while (!spans.isEmpty() && !notPrimary && !(peerFull && (localFull || !both))) {
      if (!terms.goesOn().getAsBoolean()) {
        return Outcome.NOT_YET;
      }
      RowSpan span = spans.pop();
      RowDifferences found = compare(ours, theirs, leaves, span);
      bring(found.ours(), true);
      if (both) {
        bring(found.theirs(), false);
      }
      if (found.after().isPresent()) {
        String after = found.after().get();
        if (!after.equals(span.to())) {
          spans.push(new RowSpan(after, span.to()));
        }
        // This is a long listing. Rows that were only in transit when this began are on both sides
        // by now, so there is no need to walk the remaining names because of them.
        ours = LocalFault.in(() -> local.summary(listing, whole));
        theirs = peer.summary(listing, whole);
        leaves.and(differing(leaves(ours), leaves(theirs)));
        if (leaves.isEmpty()) {
          spans.clear();
        }
      }
    }
    if (!notPrimary && !digest(ours).equals(digest(theirs))) {
      bringStates(ours, theirs, both);
    }
    if (notPrimary) {
      return Outcome.NOT_PRIMARY;
    }
    if (localFull) {
      return Outcome.LOCAL_FULL;
    }
    return peerFull ? Outcome.PEER_FULL : Outcome.SAME;
  }

  /// The spans to search for differing rows: everything, unless both sides offer blocks.
  private List<RowSpan> spans(RowSpan whole, Optional<Summary> ours, Optional<Summary> theirs)
      throws ReplicaFault, LocalFault {
    boolean large = ours.isPresent() && ours.get().large();
    return large && theirs.isPresent() && theirs.get().large()
        ? new DifferingSpans(terms, local, peer, listing).find(whole)
        : List.of(whole);
  }

  private static List<Digest> leaves(Optional<Summary> side) {
    return side.map(summary -> summary.digests().leaves()).orElse(EMPTY);
  }

  /// The digest of its own state; zero if there is no such listing.
  private static Digest digest(Optional<Summary> side) {
    return side.map(summary -> summary.digests().state()).orElse(Digest.ZERO);
  }

  private static BitSet differing(List<Digest> ours, List<Digest> theirs) {
    BitSet leaves = new BitSet(ListingSummary.LEAVES);
    for (int leaf = 0; leaf < ListingSummary.LEAVES; leaf++) {
      leaves.set(leaf, !ours.get(leaf).equals(theirs.get(leaf)));
    }
    return leaves;
  }

  private RowDifferences compare(
      Optional<Summary> ours, Optional<Summary> theirs, BitSet leaves, RowSpan span)
      throws ReplicaFault, LocalFault {
    RowDigest.Page here =
        ours.isEmpty()
            ? NONE
            : LocalFault.in(() -> local.rows(listing, leaves, span, PAGE)).orElse(NONE);
    RowDigest.Page there =
        theirs.isEmpty() ? NONE : peer.rows(listing, leaves, span, PAGE).orElse(NONE);
    RowDifferences found = RowDifferences.of(here, there, terms.lapsedBefore());
    Set<String> names = Sets.newHashSet(Iterables.concat(found.ours(), found.theirs()));
    for (RowDigest row : here.rows()) {
      if (!row.deleted() && names.contains(row.name())) {
        oldestDifference = Math.min(oldestDifference, row.ticks());
      }
    }
    return found;
  }

  /// States travel with rows, or alone if there were no rows. If a listing was deleted before the
  /// reclaim age, and the other side lacks it, it is not sent: the other side has forgotten it.
  private void bringStates(Optional<Summary> ours, Optional<Summary> theirs, boolean both)
      throws ReplicaFault, LocalFault {
    if (!stateSent && ours.isPresent() && !(theirs.isEmpty() && isLapsed(ours.get()))) {
      bringPart(List.of(), true);
    }
    if (both
        && !stateGot
        && !notPrimary
        && theirs.isPresent()
        && !(ours.isEmpty() && isLapsed(theirs.get()))) {
      bringPart(List.of(), false);
    }
  }

  private boolean isLapsed(Summary side) {
    boolean deleted = !side.deleted().equals(Timestamp.ZERO);
    return deleted && terms.lapsedBefore().isAfter(side.deleted());
  }

  /// Sends rows, as many at a time as fit.
  ///
  /// @param there whether to the peer; otherwise to the local device
  private void bring(List<String> names, boolean there) throws ReplicaFault, LocalFault {
    int from = 0;
    while (from < names.size() && !notPrimary) {
      List<String> some = names.subList(from, Math.min(names.size(), from + RowNames.MAX_NAMES));
      from += bringPart(some, there);
    }
  }

  /// @return how many of the first names are done
  private int bringPart(List<String> names, boolean there) throws ReplicaFault, LocalFault {
    if (there ? peerFull : localFull) {
      return names.size();
    }
    Optional<ListingPart> part =
        there ? LocalFault.in(() -> local.fetch(listing, names)) : peer.fetch(listing, names);
    if (part.isEmpty()) {
      return names.size();
    }
    ListingPart found = part.get();
    merge(found, there);
    stateSent |= there;
    stateGot |= !there;
    long bytes =
        found.state().remaining() + found.rows().stream().mapToLong(ListingPart.Row::bytes).sum();
    terms.moved().rows(found.rows().size(), bytes);
    // Rows that are missing before the last returned one no longer exist. If none were returned,
    // none of them exists.
    return found.rows().isEmpty() ? names.size() : names.indexOf(found.rows().getLast().name()) + 1;
  }

  private void merge(ListingPart part, boolean there) throws ReplicaFault, LocalFault {
    try {
      notPrimary |= !(there ? peer : local).merge(listing, part, false);
    } catch (ReplicaFault e) {
      if (e.kind() == ReplicaFault.Kind.FULL) {
        peerFull |= there;
        localFull |= !there;
      } else if (there) {
        throw e;
      } else {
        throw new LocalFault(e);
      }
    }
  }
}
