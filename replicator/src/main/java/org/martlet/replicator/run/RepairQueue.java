package org.martlet.replicator.run;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.recon.ReplicationReport.RepairStatus;
import org.martlet.common.replication.Repairs;
import org.martlet.common.runtime.ExponentialBackoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the urgent repairs of one device: single records. If one fails, it is tried again after
/// longer and longer pauses, and at once when a peer is back.
///
/// - Bound: [#ROOM] records; a pass finds all others.
/// - Threads: one calls [#step]; any may ask for the status.
public final class RepairQueue {
  /// The most repairs that wait.
  static final int ROOM = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(RepairQueue.class);
  private static final int PAGE = 1_000;
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  /// This can be long, because all pauses end when a peer is back.
  private static final Duration LAST_PAUSE = Duration.ofMinutes(5);

  private record Key(int policy, RecordName name) {}

  /// @param recorded see [Repairs.Repair]
  private record Cause(Repairs.Reason reason, boolean recorded) {
    boolean isDamage() {
      return reason == Repairs.Reason.DAMAGED;
    }
  }

  /// Repairs that are made together.
  private record Group(int policy, PartitionId partition, Cause cause) {}

  /// When to try a repair again.
  private record Attempt(Cause cause, Duration pause, Instant at) {}

  private final String device;
  private final RepairSource source;
  private final Map<Integer, HoldingWorker> workers = new TreeMap<>();
  private final Map<Integer, Long> recoveries = new HashMap<>();
  private final PassWorkers passWorkers;
  private final InstantSource clock;
  private final Map<Key, Attempt> waiting = new LinkedHashMap<>();
  private long lastRead;
  private volatile int queued;
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong droppedHere = new AtomicLong();
  private volatile long droppedThere;
  private final LossCounts losses = new LossCounts();
  private boolean complained;

  /// @param workers those of the device's policies
  public RepairQueue(
      String device,
      RepairSource source,
      List<HoldingWorker> workers,
      PassWorkers passWorkers,
      InstantSource clock) {
    this.device = device;
    this.source = source;
    this.passWorkers = passWorkers;
    this.clock = clock;
    workers.forEach(worker -> this.workers.put(worker.holding().space().policy(), worker));
  }

  RepairStatus status() {
    LossCounts.Totals lost = losses.totals();
    return new RepairStatus(
        device, queued, done.get(), droppedHere.get() + droppedThere, lost.all(), lost.recorded());
  }

  boolean hasWork() {
    return !waiting.isEmpty() || !source.hasNoNews(lastRead, PAGE);
  }

  /// Reads new repairs, and tries those that are due.
  ///
  /// @return when to call again
  Duration step() {
    try {
      retryForPeersThatAreBack();
      boolean more = read();
      tryDue();
      complained = false;
      return more ? Duration.ZERO : POLL;
    } catch (LocalFault e) {
      if (!complained && e.fault().kind() != ReplicaFault.Kind.STOPPED) {
        LOG.warn("repairs of {} are delayed: {}", device, e.getMessage());
      }
      complained = true;
      return POLL.multipliedBy(5);
    } finally {
      queued = waiting.size();
    }
  }

  /// @return whether there may be more to read
  private boolean read() throws LocalFault {
    if (waiting.size() >= ROOM) {
      return false;
    }
    Repairs page = LocalFault.in(() -> source.repairs(lastRead, PAGE));
    droppedThere = page.dropped();
    for (Repairs.Repair repair : page.repairs()) {
      lastRead = Math.max(lastRead, repair.id());
      if (!workers.containsKey(repair.policy()) || waiting.size() >= ROOM) {
        droppedHere.incrementAndGet();
        continue;
      }
      Key key = new Key(repair.policy(), repair.name());
      Cause cause = new Cause(repair.reason(), repair.recorded());
      Attempt now = new Attempt(cause, FIRST_PAUSE, clock.instant());
      waiting.merge(key, now, RepairQueue::both);
    }
    return page.repairs().size() == PAGE;
  }

  /// A damaged copy must be restored before it can be sent anywhere.
  private static Attempt both(Attempt before, Attempt now) {
    return before.cause().isDamage() && !now.cause().isDamage() ? before : now;
  }

  private void retryForPeersThatAreBack() {
    for (HoldingWorker worker : workers.values()) {
      int policy = worker.holding().space().policy();
      PeerHealth.Recovered recovered =
          worker.health().recoveredSince(recoveries.getOrDefault(policy, 0L));
      if (!recovered.labels().isEmpty()) {
        recoveries.put(policy, recovered.mark());
        waiting.replaceAll(
            (key, attempt) ->
                key.policy() == policy
                    ? new Attempt(attempt.cause(), FIRST_PAUSE, clock.instant())
                    : attempt);
      }
    }
  }

  private void tryDue() throws LocalFault {
    Instant now = clock.instant();
    Map<Group, List<RecordName>> due = new LinkedHashMap<>();
    waiting.forEach(
        (key, attempt) -> {
          boolean clockWentBack = attempt.at().isAfter(now.plus(LAST_PAUSE));
          HoldingWorker worker = workers.get(key.policy());
          if (worker != null && (clockWentBack || !attempt.at().isAfter(now))) {
            PartitionId partition = worker.holding().ring().get().partition(key.name().hash());
            due.computeIfAbsent(
                    new Group(key.policy(), partition, attempt.cause()), g -> new ArrayList<>())
                .add(key.name());
          }
        });
    Set<Key> settled = ConcurrentHashMap.newKeySet();
    Set<Key> tried = ConcurrentHashMap.newKeySet();
    try {
      passWorkers.each(
          due.entrySet(), entry -> repair(entry.getKey(), entry.getValue(), tried, settled));
    } finally {
      tried.removeAll(settled);
      done.addAndGet(settled.size());
      waiting.keySet().removeAll(settled);
      tried.forEach(key -> waiting.computeIfPresent(key, (k, attempt) -> later(attempt)));
    }
  }

  private void repair(Group group, List<RecordName> names, Set<Key> tried, Set<Key> settled)
      throws LocalFault {
    HoldingWorker worker = workers.get(group.policy());
    if (worker == null) {
      return;
    }
    Pass pass = worker.newContext(worker.holding().ring().get());
    if (!pass.isCurrent().getAsBoolean()) {
      return;
    }
    Cause cause = group.cause();
    ObjectRepair repair =
        new ObjectRepair(device, worker.objects(), pass, () -> losses.add(cause.recorded()));
    repair.run(names, cause.reason()).forEach(name -> settled.add(new Key(group.policy(), name)));
    names.forEach(name -> tried.add(new Key(group.policy(), name)));
  }

  private Attempt later(Attempt attempt) {
    Duration next = new ExponentialBackoff(FIRST_PAUSE, LAST_PAUSE).longer(attempt.pause());
    return new Attempt(attempt.cause(), next, clock.instant().plus(attempt.pause()));
  }
}
