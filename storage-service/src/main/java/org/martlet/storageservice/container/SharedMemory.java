package org.martlet.storageservice.container;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;

/// Memory that all requests of a kind share. A request whose [Payer] has used up its share is
/// refused at once: others may keep theirs for as long as their clients take. Only uploads, which
/// are costly to send again, wait for a while ([Part#await]).
///
/// - Shares: what a user holds and what the user's tenant holds may together be twice the memory
///   that is still free. So one user gets half of the whole, the users of one tenant together get
///   two thirds, and whatever they hold, there is room for others. Fixed shares would waste more.
/// - Pools: each kind of request has a [#pool] within the memory [#ofHeap]. The pools add up to
///   more than that, so a request needs room in both.
/// - Threads: any.
public final class SharedMemory {
  /// Twice what the largest request takes within the default limits: a copy of a manifest.
  private static final long LEAST_OF_HEAP = 76 << 20;

  private final @Nullable SharedMemory whole;
  private final Map<String, Long> ofTenants = new HashMap<>();
  private final Map<Payer, Long> ofUsers = new HashMap<>();
  private final MemoryQueue queue;
  private final long capacity;
  private long left;

  /// @param bytes for all requests together; twice as much as the largest request needs, at least
  public SharedMemory(long bytes) {
    this(bytes, null);
  }

  private SharedMemory(long bytes, @Nullable SharedMemory whole) {
    this.left = bytes;
    this.capacity = bytes;
    this.whole = whole;
    this.queue = whole == null ? new MemoryQueue() : whole.queue;
  }

  /// The memory for all requests of a proxy: a third of its heap. The rest is for caches and
  /// connections, for the copies that parsing makes, and for other servers in the same process.
  public static SharedMemory ofHeap(long heapBytes) {
    return new SharedMemory(Math.max(LEAST_OF_HEAP, heapBytes / 3));
  }

  /// Memory for some of the requests. What they take is also taken from this memory.
  public SharedMemory pool(long bytes) {
    return new SharedMemory(bytes, this);
  }

  /// A request's part, which is empty at first.
  public Part part(Payer payer) {
    return new Part(payer);
  }

  public synchronized long left() {
    return left;
  }

  /// Whether a request would get so much if it were the only one.
  public boolean couldGive(long bytes) {
    return bytes <= capacity / 2 && (whole == null || whole.couldGive(bytes));
  }

  /// How many requests wait for this memory, its pools, or the memory that it is a pool of.
  public int waiting() {
    return queue.size();
  }

  synchronized long heldBy(String tenant) {
    return ofTenants.getOrDefault(tenant, 0L);
  }

  /// Takes memory, or returns false and takes nothing if the share is too small. A negative number
  /// releases memory; the caller must then have the queue served.
  synchronized boolean take(Payer payer, long bytes) {
    long ofTenant = ofTenants.getOrDefault(payer.tenant(), 0L) + bytes;
    long ofUser = ofUsers.getOrDefault(payer, 0L) + bytes;
    if (bytes > 0 && ofTenant + ofUser > 2 * (left - bytes)) {
      return false;
    }
    if (whole != null && !whole.take(payer, bytes)) {
      return false;
    }
    left -= bytes;
    ofTenants.compute(payer.tenant(), (tenant, before) -> ofTenant == 0 ? null : ofTenant);
    ofUsers.compute(payer, (user, before) -> ofUser == 0 ? null : ofUser);
    return true;
  }

  /// The part of one request. Once it is closed, it takes no more memory, and chunks that still
  /// arrive are dropped.
  public final class Part implements AutoCloseable {
    private final Payer payer;
    private long taken;
    private boolean closed;

    private Part(Payer payer) {
      this.payer = payer;
    }

    /// Takes more memory, or returns false and changes nothing if there is too little.
    public synchronized boolean take(long bytes) {
      if (closed) {
        return true;
      }
      boolean isThere = SharedMemory.this.take(payer, bytes);
      taken += isThere ? bytes : 0;
      if (bytes < 0) {
        queue.serve();
      }
      return isThere;
    }

    /// Takes more memory when it is this request's turn, see [MemoryQueue].
    ///
    /// @return false if that takes too long; then nothing has changed
    public boolean await(long bytes, Duration patience) throws InterruptedException {
      return await(bytes, patience, () -> false);
    }

    /// The same, but gives up once the wait seems to be in vain.
    public boolean await(long bytes, Duration patience, BooleanSupplier isInVain)
        throws InterruptedException {
      if (!queue.await(SharedMemory.this, payer, bytes, patience, isInVain)) {
        return false;
      }
      synchronized (this) {
        taken += bytes;
        if (closed) {
          close();
        }
      }
      return true;
    }

    /// Changes the part to this size; returns false and changes nothing if there is too little
    /// memory.
    public synchronized boolean resize(long bytes) {
      return take(bytes - taken);
    }

    /// Wraps a body, so that the part is released when the body ends, breaks off or is closed.
    public Body during(Body body) {
      return Bodies.pulling(
          body.length(),
          () ->
              body.next()
                  .whenComplete(
                      (chunk, problem) -> {
                        if (problem != null || chunk.size() == 0) {
                          close();
                        }
                      }),
          body::trailers,
          () -> {
            body.close();
            close();
          });
    }

    /// Releases the whole part; later calls do nothing.
    @Override
    public synchronized void close() {
      closed = true;
      SharedMemory.this.take(payer, -taken);
      if (taken > 0) {
        taken = 0;
        queue.serve();
      }
    }
  }
}
