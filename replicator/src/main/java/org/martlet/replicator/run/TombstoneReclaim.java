package org.martlet.replicator.run;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.RecordHead;
import org.martlet.common.replication.ForgetItem;
import org.martlet.common.replication.RecordEntry;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.work.Page;

/// Forgets the tombstones of one policy that are past their time, page by page.
///
/// It takes a mark of the local device before a pass compares. A tombstone that has not changed
/// since, in a partition that was equal on all primaries, is one that no primary needs. So all of
/// them are asked to forget it at once. If each did that in its own hour, their digests would
/// differ meanwhile, and every pass would compare a whole leaf for each tombstone.
///
/// Only its record tells whether a hold keeps a tombstone that is later than the earliest hold. It
/// reads that record when the tombstone comes of age, and then once in each reclaim age.
///
/// - Source: `docs/internals/tombstones.md`.
/// - Threads: one pass at a time.
final class TombstoneReclaim {
  static final int DEVICES_AT_ONCE = 8;

  private static final int PAGE = 1000;

  /// Each tombstone of a request may cost the device some seeks.
  private static final int PER_REQUEST = 200;

  /// After so many requests of a lap to the local device, another pass comes first.
  static final int REQUESTS_PER_PASS = 300;

  private final ObjectReplica local;
  private final Function<RingDevice, ObjectReplica> peers;
  private final PassWorkers workers;

  /// The tombstones from before all holds.
  private Lap unheld = new Lap(Timestamp.ZERO, Timestamp.ZERO);

  /// The later ones that have come of age since the lap before.
  private Lap recent = unheld;

  /// All later ones. It has requests of its own, so it does not delay the other two.
  private Lap review = unheld;

  private long keptInLastLap;

  /// One reading of the tombstones of a span of time, which may take several passes.
  private static final class Lap {
    private final Timestamp since;
    private final Timestamp before;
    private Optional<String> position = Optional.empty();
    private boolean hasMore;
    private long kept;

    Lap(Timestamp since, Timestamp before) {
      this.since = since;
      this.before = before;
      this.hasMore = before.isAfter(since);
    }
  }

  TombstoneReclaim(
      ObjectReplica local, Function<RingDevice, ObjectReplica> peers, PassWorkers workers) {
    this.local = local;
    this.peers = peers;
    this.workers = workers;
  }

  SpaceExchange.Reclaim begin(Pass pass) throws LocalFault {
    String mark = LocalFault.in(local::mark);
    return clean -> finish(pass, mark, clean);
  }

  boolean hasMore() {
    return unheld.hasMore || recent.hasMore || review.hasMore;
  }

  private SpaceExchange.Reclaimed finish(Pass pass, String mark, Set<PartitionId> clean)
      throws LocalFault {
    Timestamp earliest = pass.lapsedBefore();
    Timestamp latest = pass.ages().withoutHold();
    if (!unheld.hasMore && !recent.hasMore) {
      // After a start, the review reads what has come of age before.
      Timestamp since = recent.before.equals(Timestamp.ZERO) ? latest : recent.before;
      unheld = new Lap(Timestamp.ZERO, earliest);
      recent = new Lap(Timestamp.max(earliest, since), latest);
    }
    Instant nextReview = review.before.toInstant().plus(pass.ages().reclaimAge());
    if (!review.hasMore && latest.toInstant().isAfter(nextReview)) {
      review = new Lap(earliest, latest);
    }
    Purge purge = new Purge(pass);
    for (Lap lap : List.of(unheld, recent, review)) {
      advance(lap, purge, mark, clean);
    }
    keptInLastLap = unheld.hasMore ? Math.max(keptInLastLap, unheld.kept) : unheld.kept;
    return new SpaceExchange.Reclaimed(purge.forgotten.get(), keptInLastLap);
  }

  private void advance(Lap lap, Purge purge, String mark, Set<PartitionId> clean)
      throws LocalFault {
    Pass pass = purge.pass;
    int asked = 0;
    while (lap.hasMore && asked < REQUESTS_PER_PASS && pass.isCurrent().getAsBoolean()) {
      Page<RecordEntry> page =
          LocalFault.in(() -> local.tombstones(lap.since, lap.before, mark, lap.position, PAGE));
      List<RecordEntry> needless =
          page.items().stream()
              .filter(tombstone -> clean.contains(pass.ring().partition(tombstone.hash())))
              .sorted(Comparator.comparingLong(RecordEntry::sequence))
              .toList();
      if (lap.before.isAfter(pass.lapsedBefore())) {
        asked += Math.ceilDiv(needless.size(), RecordHead.MAX_ASKED);
        needless = notHeld(needless, pass.ages());
      }
      lap.kept += page.items().size() - purge.everywhere(needless);
      asked += 1 + Math.ceilDiv(needless.size(), PER_REQUEST);
      lap.position = page.next();
      lap.hasMore = lap.position.isPresent();
    }
  }

  /// A tombstone whose record cannot be read counts as held.
  private List<RecordEntry> notHeld(List<RecordEntry> tombstones, Pass.Ages ages)
      throws LocalFault {
    List<RecordEntry> free = new ArrayList<>();
    for (List<RecordEntry> some : Lists.partition(tombstones, RecordHead.MAX_ASKED)) {
      Streams.forEachPair(
          some.stream(),
          LocalFault.in(() -> local.containers(Lists.transform(some, RecordEntry::name))).stream(),
          (tombstone, container) -> {
            if (!container.equals(ObjectHash.MIN)
                && ages.lapsedIn(container).isAfter(tombstone.clocks().newest())) {
              free.add(tombstone);
            }
          });
    }
    return free;
  }

  /// The requests of one pass.
  private final class Purge {
    private final Pass pass;
    private final AtomicLong forgotten = new AtomicLong();

    /// The peers that have failed. Their own passes forget the tombstones.
    private final Set<RingDevice> leftAlone = ConcurrentHashMap.newKeySet();

    Purge(Pass pass) {
      this.pass = pass;
    }

    /// @return how many the local device no longer has
    long everywhere(List<RecordEntry> tombstones) throws LocalFault {
      Map<RingDevice, List<ForgetItem>> byDevice = new LinkedHashMap<>();
      for (RecordEntry one : tombstones) {
        List<RingDevice> primaries = pass.ring().primaries(pass.ring().partition(one.hash()));
        List<DeviceId> ids = primaries.stream().map(RingDevice::id).toList();
        ForgetItem here = new ForgetItem(one.name(), one.sequence());
        ForgetItem there = ForgetItem.lapsed(one.name(), one.clocks(), ids);
        for (RingDevice primary : primaries) {
          byDevice
              .computeIfAbsent(primary, any -> new ArrayList<>())
              .add(isLocal(primary) ? here : there);
        }
      }
      long before = forgotten.get();
      workers.each(byDevice.entrySet(), some -> on(some.getKey(), some.getValue()));
      return forgotten.get() - before;
    }

    private boolean isLocal(RingDevice device) {
      return device.id().equals(pass.self());
    }

    private void on(RingDevice device, List<ForgetItem> items) throws LocalFault {
      for (List<ForgetItem> some : Lists.partition(items, PER_REQUEST)) {
        if (!pass.isCurrent().getAsBoolean()) {
          return;
        }
        if (isLocal(device)) {
          List<ForgetItem.Outcome> outcomes =
              LocalFault.in(() -> local.forget(ObjectReplica.Reason.PURGED, some));
          forgotten.addAndGet(
              Collections.frequency(outcomes, ForgetItem.Outcome.FORGOTTEN)
                  + (long) Collections.frequency(outcomes, ForgetItem.Outcome.GONE));
        } else if (!leftAlone.contains(device)) {
          tell(device, some);
        }
      }
    }

    private void tell(RingDevice peer, List<ForgetItem> some) {
      try {
        peers.apply(peer).forget(ObjectReplica.Reason.LAPSED, some);
      } catch (ReplicaFault itsOwnPassDoesIt) {
        leftAlone.add(peer);
      }
    }
  }
}
