package org.martlet.clusterclient.fragment;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.martlet.common.erasure.Stripes;

/// Decides how far each read may be ahead of its client, which may keep that memory for long.
///
/// No read waits or is refused here. Without a share it gets one unit at a time, which is less than
/// the download of a replica holds.
///
/// - Shares: an account holds at most twice of what is still free, so others always find room.
/// - Threads: any.
final class ReadMemory {
  /// The most fragments that devices of this process read ahead at once, which takes 48 MiB of
  /// their buffers.
  static final int LOCAL_STREAMS = 192;

  /// About so many stripes of a long request are in memory while that is scarce.
  private static final int STREAMED_STRIPES = 3;

  private final Semaphore localStreams = new Semaphore(LOCAL_STREAMS);
  private final Pool streams;
  private final Pool stripes;

  /// @param end after the last byte that the read may ask for
  /// @param release to be run once
  record Grant(long end, Runnable release) {}

  /// @param directMemory the limit of the process
  ReadMemory(long directMemory) {
    streams = new Pool(directMemory / 3);
    stripes = new Pool(directMemory / 8);
  }

  /// Grants all these bytes of the body, or else those of the first stripe, or of the first unit.
  Grant take(BodyRead read, long from, long to) {
    Stripes layout = read.body().stripes();
    String account = read.owner().account();
    long primaries = read.devices().primaries().stream().filter(read.devices()::isLocal).count();
    int local = (int) Math.min(primaries, layout.scheme().data());
    long ahead = Math.min(to - from, (long) STREAMED_STRIPES * layout.scheme().stripeSize());
    if (localStreams.tryAcquire(local)) {
      if (streams.take(account, ahead)) {
        return new Grant(
            to,
            () -> {
              localStreams.release(local);
              streams.giveBack(account, ahead);
            });
      }
      localStreams.release(local);
    }
    long end = Math.min(to, layout.bodyOffset(layout.stripeAt(from) + 1));
    return stripes.take(account, end - from)
        ? new Grant(end, () -> stripes.giveBack(account, end - from))
        : new Grant(from + layout.piece(from, to).length(), () -> {});
  }

  private static final class Pool {
    private final Map<String, Long> held = new HashMap<>();
    private long free;

    Pool(long bytes) {
      free = bytes;
    }

    synchronized boolean take(String account, long bytes) {
      long own = held.getOrDefault(account, 0L) + bytes;
      if (own > 2 * (free - bytes)) {
        return false;
      }
      held.put(account, own);
      free -= bytes;
      return true;
    }

    synchronized void giveBack(String account, long bytes) {
      held.computeIfPresent(account, (same, own) -> own == bytes ? null : own - bytes);
      free += bytes;
    }
  }
}
