package org.martlet.background.mirror;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.martlet.background.LocalDevice;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.work.MirrorEntry;
import org.martlet.common.work.MirrorQueues;

/// Reads one queue of one device: each new entry at once, and in *sweeps* those that were left
/// behind. So entries that fail or belong to others need no memory, and hold up nothing.
///
/// - Threads: one at a time.
final class QueueReader {
  /// Long sweeps are rare: on average they read 500 entries a second.
  private static final Duration REST_PER_ENTRY = Duration.ofMillis(2);

  private final LocalDevice<DeviceQueues> device;
  private Timestamp read = Timestamp.ZERO;
  private Timestamp swept = Timestamp.ZERO;

  /// Where the running sweep ends; zero between two.
  private Timestamp sweepEnd = Timestamp.ZERO;

  private Instant lastSweep;
  private long sweptEntries;
  private boolean hasMore;

  QueueReader(LocalDevice<DeviceQueues> device, Instant now) {
    this.device = device;
    this.lastSweep = now;
  }

  /// Up to `limit` old entries, and as many new ones.
  ///
  /// @param rest the least time between two sweeps
  List<Waiting> next(MirrorQueues.Backlog backlog, int limit, Duration rest, Instant now)
      throws ReplicaFault {
    hasMore = false;
    List<MirrorEntry> found = new ArrayList<>();
    if (!isSweeping()
        && !backlog.oldest().isAfter(read)
        && Duration.between(lastSweep, now)
                .abs()
                .compareTo(rest.plus(REST_PER_ENTRY.multipliedBy(sweptEntries)))
            >= 0) {
      sweepEnd = read;
      sweptEntries = 0;
    }
    if (isSweeping()) {
      found.addAll(sweep(backlog.queue(), limit, now));
    }
    if (backlog.newest().isAfter(read)) {
      MirrorEntry.Page page = device.source().entries(backlog.queue(), read, limit);
      read = page.hasMore() ? page.last() : Timestamp.max(page.last(), backlog.newest());
      hasMore = page.hasMore();
      found.addAll(page.entries());
    }
    hasMore |= isSweeping();
    return found.stream().map(entry -> new Waiting(device, entry)).toList();
  }

  /// The last entry, for a probe: the others may all be of a kind that fails.
  List<Waiting> newest(MirrorQueues.Backlog backlog) throws ReplicaFault {
    Timestamp before = Timestamp.ofTicks(Math.max(0, backlog.newest().ticks() - 1));
    return device.source().entries(backlog.queue(), before, 1).entries().stream()
        .map(entry -> new Waiting(device, entry))
        .toList();
  }

  private List<MirrorEntry> sweep(QueueId queue, int limit, Instant now) throws ReplicaFault {
    MirrorEntry.Page page = device.source().entries(queue, swept, limit);
    List<MirrorEntry> old =
        page.entries().stream().filter(entry -> !entry.position().isAfter(sweepEnd)).toList();
    sweptEntries += old.size();
    swept = page.last();
    if (!page.hasMore() || !sweepEnd.isAfter(swept)) {
      swept = Timestamp.ZERO;
      sweepEnd = Timestamp.ZERO;
      lastSweep = now;
    }
    return old;
  }

  private boolean isSweeping() {
    return !sweepEnd.equals(Timestamp.ZERO);
  }

  /// Whether [#next] should be called again at once.
  boolean hasMore() {
    return hasMore;
  }
}
