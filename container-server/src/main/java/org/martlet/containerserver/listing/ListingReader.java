package org.martlet.containerserver.listing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.exchange.RowsProof;
import org.martlet.common.kv.KeyValueSnapshot;
import org.martlet.common.model.Digest;
import org.martlet.common.replication.RowSpan;
import org.martlet.containerserver.listing.row.ListingId;

/// Reads a listing in its state at one moment, page by page, for any length of time.
///
/// - Cost while it is open: a snapshot, which uses space on disk but almost no memory.
/// - Errors: [ListingFault].
/// - Threads: one at a time; blocks on the device.
public final class ListingReader<R> implements AutoCloseable {
  /// For this long after a change, other replicas are likely to have another digest of the whole.
  private static final Duration BUSY = Duration.ofSeconds(1);

  private final ListingStore store;
  private final KeyValueSnapshot snapshot;
  private final ListingId id;
  private final ListingState state;
  private final @Nullable RowScan<R> scan;
  private Optional<Listed<R>> last = Optional.empty();

  /// @param snapshot closed with this reader
  /// @param scan null for a listing that does not exist
  ListingReader(
      ListingStore store,
      KeyValueSnapshot snapshot,
      ListingId id,
      ListingState state,
      @Nullable RowScan<R> scan) {
    this.store = store;
    this.snapshot = snapshot;
    this.id = id;
    this.state = state;
    this.scan = scan;
  }

  /// The position of a reader.
  public static final class Mark {
    private final ListingScan.Position position;

    private Mark(ListingScan.Position position) {
      this.position = position;
    }
  }

  /// The state of the listing, even if it does not exist.
  public ListingState state() {
    return state;
  }

  /// The next entries, at least one; none at the end, or if there is no such listing.
  ///
  /// @param bytes the page ends with the entry that makes its stored size reach this
  public List<Listed<R>> next(int bytes) throws ListingFault {
    List<Listed<R>> entries =
        scan == null ? List.of() : store.read(stored -> scan.next(snapshot, bytes));
    if (!entries.isEmpty()) {
      last = Optional.of(entries.getLast());
    }
    return entries;
  }

  /// Tells on which rows the entries depend, once all of them were read. Their digest costs a
  /// second scan, so only a listing that is being changed tells it.
  public RowsProof proof() throws ListingFault {
    if (scan == null) {
      return new RowsProof(Optional.empty(), Optional.empty(), Optional.empty());
    }
    RowSpan span = scan.span(last);
    int entries = scan.position().found();
    ListingEnvironment environment = store.environment();
    Instant quietAt = state.totals().changed().toInstant().plus(BUSY);
    Optional<Digest> ofSpan =
        environment.clock().instant().isAfter(quietAt)
            ? Optional.empty()
            : store.read(
                stored -> SpanDigest.of(snapshot, id, span, entries, environment.stateHasher()));
    return new RowsProof(Optional.of(state.totals().digest()), Optional.of(span), ofSpan);
  }

  /// Whether there are certainly no more entries.
  public boolean isAtEnd() {
    return scan == null || scan.position().ended();
  }

  /// Where the next page begins.
  public Mark mark() {
    return new Mark(scan == null ? ListingScan.Position.START : scan.position());
  }

  /// Moves to the beginning of another page, which will have the same entries again.
  public void goTo(Mark mark) {
    if (scan != null) {
      scan.goTo(mark.position);
    }
  }

  @Override
  public void close() {
    snapshot.close();
  }
}
