package org.martlet.storageservice.container;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableMultiset;
import java.time.Duration;
import java.util.List;

/// Runs the deletions of one request in waves, so that many reach a device together and share its
/// sync. Each deletion keeps its own steps.
///
/// A wave grows only while it is quick. So a slow disk, a rate limit or a contested name keeps it
/// small, and nobody else waits long behind it.
///
/// - Bounds: the deletions beyond [#LEAST] come from a pool in which each sender has a share.
///   Without room there, the wave stays small.
/// - Threads: any; blocks.
public final class DeletionWaves {
  /// The most deletions in a wave, unless the operator says otherwise.
  public static final int MOST = 256;

  static final int LEAST = 16;
  private static final int GROWTH = 4;
  private static final Duration QUICK = Duration.ofSeconds(1);

  /// About what a deletion holds while it runs: its thread, and its requests to the replicas.
  private static final long BYTES = 16 << 10;

  private static final int OF_ALL = 1024;

  private final SharedMemory memory;
  private final Ticker ticker;

  public DeletionWaves(SharedMemory heap, Ticker ticker) {
    this.memory = heap.pool(OF_ALL * BYTES);
    this.ticker = ticker;
  }

  /// The most deletions in a wave for these names. With Object Lock, the versions of one name
  /// contend for it, and more of them at once only take longer.
  public static int mostFor(List<String> names) {
    return ImmutableMultiset.copyOf(names).entrySet().stream()
            .anyMatch(one -> one.getCount() > LEAST)
        ? LEAST
        : MOST;
  }

  /// Returns when all deletions have ended, or as soon as one of them throws.
  ///
  /// @param most deletions in a wave
  public <T> void each(Payer payer, List<T> names, int most, FewAtOnce.Task<T> deletion)
      throws InterruptedException {
    if (most <= LEAST) {
      // Waves that cannot grow would only wait for their slowest deletion.
      FewAtOnce.each(names, most, deletion);
      return;
    }
    long wanted = LEAST;
    for (int done = 0; done < names.size(); ) {
      try (SharedMemory.Part part = memory.part(payer)) {
        int size = (int) Math.min(wanted, Math.min(most, names.size() - done));
        while (size > LEAST && !part.take((size - LEAST) * BYTES)) {
          size = Math.max(LEAST, size / 2);
        }
        long begun = ticker.read();
        FewAtOnce.each(names.subList(done, done + size), size, deletion);
        long quickly = size * QUICK.toNanos() / Math.max(1, ticker.read() - begun);
        wanted = Math.clamp(quickly, LEAST, Math.max(LEAST, GROWTH * size));
        done += size;
      }
    }
  }
}
