package org.martlet.containerserver.server.device;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.Refused;
import org.martlet.containerserver.listing.row.EntryCost;

/// Limits the memory for listings on their way to clients, which may be slow, and for requests of
/// other replicas.
///
/// Clients' listings use the available memory, see [KeptPieces], but leave half of the budget to
/// replicas. Replicas can repeat a request, but cannot do with less memory.
///
/// Threads: any; does not block.
public final class ListingMemory {
  private static final int CHUNK = 64 * 1024;

  private static final String RETRY_AFTER_SECONDS = "1";

  /// How much to take from the budget at once.
  private static final int STEP = 256 * 1024;

  /// The heap for an entry as a row and in its written form, without its texts.
  private static final int ENTRY_BYTES = 512;

  /// How many copies of an entry's texts are in memory: stored, decoded, written.
  private static final int COPIES = 4;

  /// The part of the budget that one client's listing may use: enough for ten thousand common
  /// names.
  private static final int LISTING_PART = 16;

  private final int bytes;
  private final Semaphore budget;

  public ListingMemory(int bytes) {
    this.bytes = bytes;
    this.budget = new Semaphore(bytes);
  }

  /// Begins a client's listing.
  public KeptPieces pieces() {
    return new KeptPieces(this, bytes / LISTING_PART);
  }

  /// Reserves memory for a client's listing, which can continue without it.
  boolean tryKeep(int more) {
    return left() - more >= bytes / 2 && budget.tryAcquire(more);
  }

  void giveBack(int less) {
    budget.release(less);
  }

  /// Begins the answer to a replica.
  public Share share() {
    return new Share();
  }

  /// How many bytes are left.
  int left() {
    return budget.availablePermits();
  }

  private void take(int bytes) {
    if (!budget.tryAcquire(bytes)) {
      throw new Refused(
          503,
          "The server is busy: too many listings in memory",
          Headers.of("Retry-After", RETRY_AFTER_SECONDS));
    }
  }

  /// The memory of one answer to a replica. It is reserved before the rows are read.
  ///
  /// Threads: one at a time.
  public final class Share implements EntryCost, AutoCloseable {
    private int held;
    private int used;

    /// @throws Refused 503 if the budget is used up
    @Override
    public void add(int storedBytes) {
      int more = ENTRY_BYTES + COPIES * storedBytes;
      if (more > held - used) {
        int missing = Math.max(STEP, more);
        take(missing);
        held += missing;
      }
      used += more;
    }

    /// A body that takes over as much of the share as it needs, and releases it when it was read to
    /// its end, or closed.
    ///
    /// @throws Refused 503 if the budget is used up
    public Body body(byte[] bytes) {
      if (bytes.length > held) {
        take(bytes.length - held);
      } else {
        budget.release(held - bytes.length);
      }
      held = 0;
      return new Sending(bytes).body();
    }

    /// Releases the memory that no body has taken over.
    @Override
    public void close() {
      budget.release(held);
      held = 0;
    }
  }

  private final class Sending {
    private final byte[] bytes;
    private final AtomicBoolean released = new AtomicBoolean();
    private int sent;

    Sending(byte[] bytes) {
      this.bytes = bytes;
    }

    public Body body() {
      return Bodies.pulling(bytes.length, this::next, this::release);
    }

    private CompletableFuture<Chunk> next() {
      int size = Math.min(CHUNK, bytes.length - sent);
      if (size == 0) {
        release();
        return CompletableFuture.completedFuture(Chunk.END);
      }
      Chunk chunk = Chunk.of(bytes, sent, size);
      sent += size;
      return CompletableFuture.completedFuture(chunk);
    }

    private void release() {
      if (released.compareAndSet(false, true)) {
        budget.release(bytes.length);
      }
    }
  }
}
