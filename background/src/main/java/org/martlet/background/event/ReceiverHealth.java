package org.martlet.background.event;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.ExponentialBackoff.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes pauses after failures of a receiver: from one second up to a minute.
///
/// - Threads: any.
final class ReceiverHealth {
  private static final Logger LOG = LoggerFactory.getLogger(ReceiverHealth.class);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private final String receiver;
  private Pause pause = Pause.NONE;
  private Optional<String> problem = Optional.empty();

  ReceiverHealth(String receiver) {
    this.receiver = receiver;
  }

  synchronized boolean isPaused(Instant now) {
    return BACKOFF.lasts(pause, now);
  }

  /// The last failure of the receiver, until it accepts something again.
  synchronized Optional<String> problem() {
    return problem;
  }

  synchronized void failed(Instant now, String what) {
    if (isPaused(now)) {
      return;
    }
    if (problem.isEmpty()) {
      LOG.warn("the event receiver {} does not accept events now: {}", receiver, what);
    }
    pause = BACKOFF.failed(pause, now);
    problem = Optional.of(what);
  }

  synchronized void worked() {
    if (problem.isPresent()) {
      LOG.info("the event receiver {} accepts events again", receiver);
    }
    pause = new Pause(0, pause.until());
    problem = Optional.empty();
  }
}
