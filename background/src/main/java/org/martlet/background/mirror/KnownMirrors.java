package org.martlet.background.mirror;

import com.google.common.base.Ticker;
import com.google.common.collect.Comparators;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.CommandCodec;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Mirrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the services of a node which queues their changes belong in, from a recent [MirrorList].
/// So buckets need no request of their own, and no service fails with the list.
///
/// - Invariant: if a bucket was changed while its mirror was unknown, the next reading finds that
///   gap.
/// - Threads: any; blocks while it reads.
final class KnownMirrors {
  /// How long a long list is used. A short one is read more often, up to once a second.
  static final Duration FRESH = Duration.ofSeconds(20);

  private static final Logger LOG = LoggerFactory.getLogger(KnownMirrors.class);

  /// Beyond so many, all buckets count as changed.
  private static final int MAX_CHANGED = 10_000;

  private final MirrorList list;
  private final Ticker ticker;
  private final Set<ObjectPath> changed = new HashSet<>();
  private final Set<QueueId> gaps = ConcurrentHashMap.newKeySet();
  private ImmutableListMultimap<ObjectPath, QueueId> byBucket = ImmutableListMultimap.of();
  private Optional<Timestamp> firstBegun = Optional.empty();
  private long due;

  KnownMirrors(MirrorList list, Ticker ticker) {
    this.list = list;
    this.ticker = ticker;
    this.due = ticker.read();
  }

  /// The queues for a change that follows at once.
  synchronized List<QueueId> queues(ObjectPath object) {
    refresh();
    ObjectPath bucket = new ObjectPath(object.account(), object.container(), null);
    if (changed.size() < MAX_CHANGED) {
      changed.add(bucket);
    }
    return byBucket.get(bucket);
  }

  /// When the oldest mirror began; empty if none is known.
  synchronized Optional<Timestamp> firstBegun() {
    refresh();
    return firstBegun;
  }

  /// Reports the mirrors that have missed changes.
  void reportGaps(Outlet outlet) throws InterruptedException {
    synchronized (this) {
      if (!changed.isEmpty()) {
        refresh();
      }
    }
    for (QueueId queue : List.copyOf(gaps)) {
      outlet.reportGap(queue);
      gaps.remove(queue);
    }
  }

  private void refresh() {
    if (ticker.read() - due < 0) {
      return;
    }
    Duration good = FRESH;
    try {
      // Failed attempts to add a mirror leave entries for a while, and a change names few queues.
      var now = ImmutableListMultimap.<ObjectPath, QueueId>builder();
      Multiset<ObjectPath> counts = HashMultiset.create();
      List<Mirrors.Listed> all = list.read();
      for (Mirrors.Listed one : all) {
        QueueId queue = QueueId.parse(one.id());
        if (!byBucket.containsEntry(one.bucket(), queue)
            && (changed.contains(one.bucket()) || changed.size() >= MAX_CHANGED)) {
          gaps.add(queue);
        }
        if (counts.add(one.bucket(), 1) < CommandCodec.MAX_MIRRORS) {
          now.put(one.bucket(), queue);
        }
      }
      byBucket = now.build();
      firstBegun = all.stream().map(Mirrors.Listed::begun).min(Comparator.naturalOrder());
      changed.clear();
      good = Comparators.min(FRESH, Duration.ofSeconds(1 + all.size() / 100));
    } catch (Failure e) {
      LOG.debug("the list of mirrors cannot be read: {}", e.getMessage());
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    due = ticker.read() + good.toNanos();
  }
}
