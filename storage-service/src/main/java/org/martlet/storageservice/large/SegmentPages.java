package org.martlet.storageservice.large;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.martlet.common.http.HttpFault;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.SharedMemory;

/// The segments of a dynamic large object in order, one page of them in memory at a time.
///
/// If a page has changed since length and ETag were sent, reading ends with a fault, so that no
/// client accepts mixed content.
final class SegmentPages implements Pieces {
  /// Memory for a segment, without the characters of its name.
  private static final int SEGMENT_BYTES = 200;

  private final SegmentListing listing;
  private final List<Integer> hashes;
  private final Queue<Segment> queue;
  private final SharedMemory.Part memory;
  private int page;
  private boolean ended;
  private String last = "";

  /// @param first the first page
  /// @param hashes hashes of the original pages; empty if neither length nor ETag was sent
  /// @param memory for the current page
  /// @throws Failure if there is no memory left
  SegmentPages(
      SegmentListing listing, List<Segment> first, List<Integer> hashes, SharedMemory.Part memory) {
    this.listing = listing;
    this.hashes = hashes;
    this.queue = new ArrayDeque<>(first);
    this.memory = memory;
    note(first);
  }

  /// Blocks while it lists the next page.
  @Override
  public Optional<Piece> next() throws HttpFault, InterruptedException {
    if (queue.isEmpty() && !ended) {
      List<Segment> listed = listing.page(last);
      page++;
      if (!hashes.isEmpty() && (page >= hashes.size() || hashes.get(page) != listed.hashCode())) {
        throw new HttpFault(HttpFault.Kind.CLOSED, "the list of segments has changed meanwhile");
      }
      queue.addAll(listed);
      note(listed);
    }
    return Optional.ofNullable(queue.poll()).map(this::piece);
  }

  private Piece piece(Segment segment) {
    ObjectPath container = listing.container();
    String name = String.valueOf(container.container());
    return Piece.Stored.whole(
        ObjectPath.object(container.account(), name, segment.name()),
        segment.hash()::equals,
        segment.bytes());
  }

  private void note(List<Segment> listed) {
    long bytes = 0;
    for (Segment segment : listed) {
      bytes += SEGMENT_BYTES + segment.name().length();
    }
    if (!memory.resize(bytes)) {
      throw new Failure(
          Failure.Kind.UNAVAILABLE, "Too many large objects are being read now: try again later.");
    }
    ended = listed.size() < listing.limit();
    if (!listed.isEmpty()) {
      last = listed.getLast().name();
    }
  }
}
