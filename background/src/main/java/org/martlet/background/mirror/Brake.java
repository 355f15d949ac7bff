package org.martlet.background.mirror;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.mirror.Mirror;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.QueueId;
import org.martlet.common.peer.Budget;
import org.martlet.common.runtime.WitnessedClock;
import org.martlet.jobs.mirror.MirrorPace;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the transfers of one mirror on this node to the pause and the rate that an operator has
/// set.
///
/// - Threads: the rounds of a [Feed] call [#follow]; any thread pays.
final class Brake {
  private static final Logger LOG = LoggerFactory.getLogger(Brake.class);
  private static final Duration FRESH = Duration.ofSeconds(2);

  private final QueueId queue;
  private final SenderParts parts;
  private final Budget budget;
  private @Nullable ObjectPath bucket;
  private Instant nextLook = Instant.MIN;

  Brake(QueueId queue, SenderParts parts) {
    this.queue = queue;
    this.parts = parts;
    this.budget = new Budget(0, 0, () -> 1, parts.clock(), Thread::sleep);
  }

  /// As [#follow()], once an entry has named the bucket.
  boolean follow(ObjectPath named) throws InterruptedException {
    bucket = named;
    return follow();
  }

  /// Reads the pace, if it is not fresh. A mirror that is broken or has ended has none.
  ///
  /// @return whether it is paused
  boolean follow() throws InterruptedException {
    Instant now = parts.clock().instant();
    ObjectPath known = bucket;
    if (known != null && !WitnessedClock.isToCome(nextLook, now)) {
      nextLook = now.plus(FRESH);
      try {
        Optional<Mirror> mirror = parts.outlet().find(known, queue);
        set(mirror.isEmpty() ? MirrorPace.FREE : parts.outlet().pace(known, mirror.get()));
      } catch (Failure e) {
        LOG.debug("the mirror {} keeps its last pace: {}", queue, e.getMessage());
      }
    }
    return budget.isPaused();
  }

  private void set(MirrorPace pace) {
    budget.set(pace.bytesPerSecond(), pace.objectsPerSecond());
    if (pace.paused()) {
      budget.pause();
    } else {
      budget.resume();
    }
  }

  /// Waits until one change with so many bytes may be sent.
  void pay(long bytes) throws InterruptedException {
    budget.pay(1, bytes);
  }
}
