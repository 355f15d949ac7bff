package org.martlet.background.mirror;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.martlet.background.LocalDevice;
import org.martlet.background.mirror.Replicas.Turn;
import org.martlet.background.mirror.Replicas.Verdict;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.common.work.MirrorQueues;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Empties the queues that this node's devices have for one mirror. Each *round* takes the entries
/// of what was sent, reads more, and begins their [Transfers].
///
/// - Invariant: an entry is taken only when its change was sent, its mirror has ended, or a gap is
///   reported.
/// - Threads: one wakes it, and the rounds run on another, one at a time.
final class Feed {
  /// A change that no majority gets in this time is left to a walk.
  static final Duration KEPT = Duration.ofDays(7);

  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
  private static final Duration BETWEEN_GAPS = Duration.ofSeconds(20);
  private static final Duration AFTER_FAULT = Duration.ofSeconds(2);
  private static final Duration WAIT_FOR_ROOM = Duration.ofMillis(250);
  private static final int MAX_PAGE = 256;

  private final QueueId queue;
  private final SenderParts parts;
  private final LongConsumer done;
  private final MirrorHealth health = new MirrorHealth();
  private final Brake brake;
  private final Transfers transfers;
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private final Map<LocalDevice<DeviceQueues>, QueueReader> readers = new HashMap<>();
  private final Set<Waiting> underWay = new HashSet<>();

  /// Changes that were still on their way to other replicas.
  private List<Waiting> early = List.of();

  private Instant nextGap = Instant.MIN;
  private Instant nextRound = Instant.MIN;
  private volatile Map<LocalDevice<DeviceQueues>, MirrorQueues.Backlog> backlogs = Map.of();
  private volatile Optional<MirrorTarget> target = Optional.empty();
  private volatile Optional<String> fault = Optional.empty();

  /// @param done counts changes
  Feed(QueueId queue, SenderParts parts, LongConsumer done) {
    this.queue = queue;
    this.parts = parts;
    this.done = done;
    this.brake = new Brake(queue, parts);
    this.transfers = new Transfers(parts, health, brake);
  }

  /// Begins rounds, unless they are running. Never blocks.
  ///
  /// @param room about how many entries it may have in memory
  void wake(Map<LocalDevice<DeviceQueues>, MirrorQueues.Backlog> now, int room) {
    backlogs = now;
    if (!isOver() && isRunning.compareAndSet(false, true)) {
      parts.threads().execute(() -> run(room));
    }
  }

  boolean isOver() {
    return backlogs.isEmpty() && !isRunning.get() && underWay.isEmpty();
  }

  Collection<MirrorQueues.Backlog> backlogs() {
    return backlogs.values();
  }

  /// Empty until an entry has named the bucket.
  Optional<MirrorTarget> target() {
    return target;
  }

  Optional<String> problem() {
    return fault.or(() -> health.problem(now()));
  }

  private Instant now() {
    return parts.clock().instant();
  }

  private void run(int room) {
    try {
      for (boolean more = !WitnessedClock.isToCome(nextRound, now()); more; ) {
        more = round(room);
        fault = Optional.empty();
        reportGaps();
      }
    } catch (ReplicaFault | Failure | RejectedExecutionException e) {
      fault = Optional.of("mirror " + queue + ": " + e.getMessage());
      nextRound = now().plus(AFTER_FAULT);
    } catch (RuntimeException e) {
      LOG.error("the queue of the mirror {} failed, and will be tried again", queue, e);
      fault = Optional.of("mirror " + queue + ": " + e);
      nextRound = now().plus(BETWEEN_GAPS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    } finally {
      isRunning.set(false);
    }
  }

  /// @return whether another round has work at once
  private boolean round(int room) throws ReplicaFault, InterruptedException {
    settle(transfers.ended(Math.max(0, underWay.size() - room / 2), WAIT_FOR_ROOM));
    boolean isProbe = health.isDown();
    if (brake.follow() || (isProbe && (health.isPaused(now()) || !underWay.isEmpty()))) {
      return false;
    }
    if (underWay.size() > room / 2) {
      return true;
    }
    List<Waiting> entries = read(isProbe ? MirrorHealth.OUTAGE : room);
    if (!entries.isEmpty()) {
      begin(entries);
    }
    return !isProbe && readers.values().stream().anyMatch(QueueReader::hasMore);
  }

  private void settle(List<Transfers.Ended> ended) throws ReplicaFault {
    ended.forEach(one -> underWay.remove(one.verdict().waiting()));
    List<Verdict> sent =
        ended.stream().filter(Transfers.Ended::isDone).map(Transfers.Ended::verdict).toList();
    if (!sent.isEmpty()) {
      parts.replicas().take(sent);
    }
    done.accept(sent.size());
  }

  private List<Waiting> read(int wanted) {
    Map<LocalDevice<DeviceQueues>, MirrorQueues.Backlog> devices = backlogs;
    readers.keySet().retainAll(devices.keySet());

    Set<Waiting> found = new LinkedHashSet<>(early);
    early = List.of();
    devices.forEach(
        (device, backlog) -> {
          try {
            QueueReader reader =
                readers.computeIfAbsent(device, first -> new QueueReader(device, now()));
            found.addAll(
                reader.next(
                    backlog,
                    Math.min(MAX_PAGE, Math.ceilDiv(wanted, devices.size())),
                    health.retryAfter(now()),
                    now()));
            if (health.isDown()) {
              found.addAll(reader.newest(backlog));
            }
          } catch (ReplicaFault e) {
            LOG.debug("the queue {} cannot be read: {}", queue, e.getMessage());
          }
        });
    return found.stream().filter(one -> !underWay.contains(one)).toList();
  }

  private void begin(List<Waiting> entries) throws ReplicaFault, InterruptedException {
    ObjectPath bucket = UploadNames.bucketOf(entries.getFirst().entry().object());
    Optional<Mirror> mirror = parts.outlet().find(bucket, queue);
    if (mirror.isEmpty()) {
      health.forget();
      // This node's lease may be from before the mirror began.
      discard(
          entries.stream().filter(one -> !one.isYoungerThan(Replicas.PATIENCE, now())).toList());
      return;
    }
    target = mirror.map(Mirror::target);
    if (brake.follow(bucket)) {
      return;
    }
    List<Verdict> verdicts = parts.replicas().judge(entries);
    List<Verdict> ready = verdicts.stream().filter(one -> one.turn() == Turn.SEND).toList();
    ready.forEach(one -> underWay.add(one.waiting()));
    transfers.add(mirror.get(), ready);
    postpone(
        verdicts.stream()
            .filter(one -> one.turn() == Turn.EARLY || one.turn() == Turn.DENIED)
            .toList());
  }

  private void postpone(List<Verdict> lacking) throws ReplicaFault, InterruptedException {
    early =
        lacking.stream()
            .map(Verdict::waiting)
            .filter(one -> one.isYoungerThan(Replicas.PATIENCE, now()))
            .limit(Transfers.WINDOW)
            .toList();
    List<Waiting> old =
        lacking.stream()
            .filter(one -> one.turn() == Turn.DENIED)
            .map(Verdict::waiting)
            .filter(one -> !one.isYoungerThan(KEPT, now()))
            .toList();
    if (!old.isEmpty()) {
      parts.outlet().reportGap(queue);
      discard(old);
    }
  }

  private void discard(List<Waiting> entries) throws ReplicaFault {
    parts
        .replicas()
        .take(entries.stream().map(one -> new Verdict(one, Turn.LEAVE, Map.of())).toList());
  }

  /// A destination that refuses everything counts as a gap, too: the walk gets stuck, and shows
  /// why.
  private void reportGaps() throws ReplicaFault, InterruptedException {
    Map<LocalDevice<DeviceQueues>, MirrorQueues.Backlog> seen = backlogs;
    boolean hasDropped = seen.values().stream().anyMatch(one -> one.gap().isPresent());
    if (WitnessedClock.isToCome(nextGap, now()) || !(hasDropped || health.hasNewRefusal())) {
      return;
    }
    nextGap = now().plus(BETWEEN_GAPS);
    parts.outlet().reportGap(queue);
    health.reportedRefusal();
    for (Map.Entry<LocalDevice<DeviceQueues>, MirrorQueues.Backlog> one : seen.entrySet()) {
      one.getKey().source().take(one.getValue().gap().stream().toList());
    }
  }
}
