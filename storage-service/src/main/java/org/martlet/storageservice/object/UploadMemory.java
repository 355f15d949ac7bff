package org.martlet.storageservice.object;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.martlet.storageservice.container.FragmentsAway;
import org.martlet.storageservice.container.MemoryFailure;
import org.martlet.storageservice.container.Payer;
import org.martlet.storageservice.container.SharedMemory;

/// Memory that uploads keep while their clients send. An upload waits for it while the others are
/// fast, since that is overload. It does not wait for slow ones, which may take hours.
///
/// - Source: `docs/adr/0078-one-deadline.md`.
/// - Threads: any; a [Part] belongs to one.
final class UploadMemory {
  /// A client is slow once the server has waited for a second to get so many bytes.
  private static final int PACE_BYTES = 1 << 20;

  private static final long PACE_NANOS = Duration.ofSeconds(1).toNanos();

  private static final String WHY = "Too many uploads run at once. Send fewer at a time.";

  private final SharedMemory pool;
  private final Ticker ticker;
  private final Set<Part> holders = ConcurrentHashMap.newKeySet();

  UploadMemory(SharedMemory pool, Ticker ticker) {
    this.pool = pool;
    this.ticker = ticker;
  }

  boolean couldGive(long bytes) {
    return pool.couldGive(bytes);
  }

  Part part(Payer payer) {
    return new Part(payer);
  }

  /// Judges the payer's own uploads, or all if it has none.
  private boolean isHeldBySlow(Payer payer) {
    List<Part> own = holders.stream().filter(one -> one.payer.equals(payer)).toList();
    List<Part> judged = own.isEmpty() ? List.copyOf(holders) : own;
    long slow = judged.stream().filter(Part::isSlow).count();
    return slow > 0 && 2 * slow >= judged.size();
  }

  /// Gets something from a client.
  @FunctionalInterface
  interface Read<T> {
    T get() throws InterruptedException;
  }

  /// The part of one upload.
  final class Part implements AutoCloseable {
    private final Payer payer;
    private final SharedMemory.Part memory;

    /// From this moment on it is slow, if it is still being read.
    private volatile long slowAt;

    private volatile boolean isReading;
    private volatile boolean wasSlow;
    private long waitedNanos;
    private long received;

    private Part(Payer payer) {
      this.payer = payer;
      this.memory = pool.part(payer);
    }

    /// @param patience zero if the caller can come again
    /// @throws FragmentsAway if there is none without patience, or slow clients hold it
    /// @throws MemoryFailure if it has waited in vain
    void take(long bytes, Duration patience) throws InterruptedException {
      var sawSlow = new AtomicBoolean();
      BooleanSupplier isInVain =
          () -> {
            sawSlow.set(isHeldBySlow(payer));
            return sawSlow.get();
          };
      if (!memory.await(bytes, patience, isInVain)) {
        throw patience.isZero() || sawSlow.get() ? new FragmentsAway(WHY) : new MemoryFailure(WHY);
      }
      holders.add(this);
    }

    /// Gives back what exceeds this size.
    void shrink(long bytes) {
      memory.resize(bytes);
    }

    /// Notes how long the client takes.
    <T> T read(Read<T> read, ToIntFunction<T> bytes) throws InterruptedException {
      long begun = ticker.read();
      slowAt = begun + PACE_NANOS - waitedNanos;
      isReading = true;
      T got = read.get();
      waitedNanos += ticker.read() - begun;
      received += bytes.applyAsInt(got);
      if (received >= PACE_BYTES || waitedNanos >= PACE_NANOS) {
        wasSlow = waitedNanos >= PACE_NANOS;
        received = 0;
        waitedNanos = 0;
      }
      isReading = false;
      return got;
    }

    private boolean isSlow() {
      return wasSlow || (isReading && ticker.read() - slowAt >= 0);
    }

    @Override
    public void close() {
      holders.remove(this);
      memory.close();
    }
  }
}
