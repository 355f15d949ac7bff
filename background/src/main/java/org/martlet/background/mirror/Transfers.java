package org.martlet.background.mirror;

import com.google.common.collect.Queues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.martlet.background.mirror.Replicas.Verdict;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.mirror.MirrorTarget;
import org.martlet.common.protocol.VersionId;
import org.martlet.common.work.MirrorEntry;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The changes of one mirror that this node is sending. A long one holds up only those that must
/// follow it.
///
/// - Bounds: [#WINDOW] small bodies at once, or eight long ones. The caller limits how many it
///   adds.
/// - Threads: any.
final class Transfers {
  static final int WINDOW = 128;

  private static final Logger LOG = LoggerFactory.getLogger(Transfers.class);
  private static final int BYTES_PER_PERMIT = 128 << 10;

  private final SenderParts parts;
  private final MirrorHealth health;
  private final Brake brake;
  private final Semaphore window = new Semaphore(WINDOW, true);
  private final Map<Line, List<Verdict>> lines = new HashMap<>();
  private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();

  /// Changes that go one after the other.
  private record Line(String path, Optional<VersionId> version) {
    /// Only a Martlet takes the versions of a name in any order.
    static Line of(Mirror mirror, MirrorEntry entry) {
      return new Line(
          entry.path(),
          mirror.target().kind() == MirrorTarget.Kind.MARTLET ? entry.version() : Optional.empty());
    }
  }

  /// @param isDone whether its entries can be taken
  record Ended(Verdict verdict, boolean isDone) {}

  Transfers(SenderParts parts, MirrorHealth health, Brake brake) {
    this.parts = parts;
    this.health = health;
    this.brake = brake;
  }

  synchronized void add(Mirror mirror, List<Verdict> changes) {

    List<Line> begun = new ArrayList<>();
    for (Verdict change : changes) {
      Line line = Line.of(mirror, change.waiting().entry());
      if (!lines.containsKey(line)) {
        begun.add(line);
      }
      lines.computeIfAbsent(line, first -> new ArrayList<>()).add(change);
    }
    begun.forEach(line -> parts.threads().execute(() -> run(mirror, line)));
  }

  /// Those that have ended since the last call. It waits a while until there are so many.
  List<Ended> ended(int wanted, Duration patience) throws InterruptedException {
    List<Ended> found = new ArrayList<>();
    Queues.drain(ended, found, wanted, patience);
    ended.drainTo(found);
    return found;
  }

  private void run(Mirror mirror, Line line) {
    for (List<Verdict> same = next(line); !same.isEmpty(); same = next(line)) {
      MirrorEntry entry = same.getLast().waiting().entry();
      long bytes = same.stream().mapToLong(one -> one.waiting().entry().bytes()).max().orElse(0);
      try {
        boolean isDone =
            sendInTurn(new Subject(mirror, entry.object(), entry.version(), true), bytes);
        same.forEach(one -> ended.add(new Ended(one, isDone)));
      } catch (InterruptedException stopping) {
        return;
      }
    }
  }

  /// The first change of a line, and all others of its version: one state covers them. Without any,
  /// the line ends.
  private synchronized List<Verdict> next(Line line) {
    List<Verdict> all = lines.remove(line);
    if (all == null || all.isEmpty()) {
      return List.of();
    }
    Optional<VersionId> first = all.getFirst().waiting().entry().version();
    Predicate<Verdict> isSame = one -> one.waiting().entry().version().equals(first);
    List<Verdict> same = all.stream().filter(isSame).toList();
    all.removeIf(isSame);
    lines.put(line, all);
    return same;
  }

  private boolean sendInTurn(Subject subject, long bytes) throws InterruptedException {
    brake.pay(bytes);
    int permits = Math.clamp(bytes / BYTES_PER_PERMIT, 1, WINDOW / 8);
    RemoteLoad remote = parts.remotes().apply(subject.mirror().target());
    window.acquire(permits);
    try {
      remote.window().acquire(permits);
      try {
        return send(subject, remote);
      } finally {
        remote.window().release(permits);
      }
    } finally {
      window.release(permits);
    }
  }

  private boolean send(Subject subject, RemoteLoad remote) throws InterruptedException {
    try {
      Sent sent = parts.outlet().send(subject);
      remote.count(sent);
      health.worked(sent, parts.clock().instant());
      return true;
    } catch (SourceFault | RuntimeException e) {
      boolean isExpected = e instanceof SourceFault || e instanceof Failure;
      LOG.atLevel(isExpected ? Level.DEBUG : Level.WARN)
          .setCause(e)
          .log("{} was not sent", subject.path());
      remote.countFailure();
      if (e instanceof SourceFault fault
          && (fault.kind() == SourceFault.Kind.REFUSED
              || fault.kind() == SourceFault.Kind.NO_SUCH_BUCKET)) {
        health.refused();
      }
      health.failed(
          subject, Objects.toString(e.getMessage(), e.toString()), parts.clock().instant());
      return false;
    }
  }
}
