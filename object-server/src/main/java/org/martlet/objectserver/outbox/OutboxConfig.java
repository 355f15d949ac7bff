package org.martlet.objectserver.outbox;

import java.time.Duration;
import org.martlet.common.http.Timeouts;

/// How to send listing updates.
///
/// @param answerWait how long the answer to a client waits for its update
/// @param bypass how long no answer waits for a container device that was silent, unless it accepts
///     a row earlier; also the first pause of its delayed updates
/// @param retryMax the longest time between two attempts to deliver a delayed update
/// @param interval between two looks for delayed updates
/// @param reclaimAge an update is given up at this age if the container's replica does not know the
///     container
/// @param timeouts of one request
/// @param queue how many rows may wait for one container device
public record OutboxConfig(
    AnswerWait answerWait,
    Duration bypass,
    Duration retryMax,
    Duration interval,
    Duration reclaimAge,
    Timeouts timeouts,
    int queue) {
  public static final OutboxConfig DEFAULT =
      new OutboxConfig(
          new AnswerWait(Duration.ofMillis(25), Duration.ofSeconds(1)),
          Duration.ofSeconds(10),
          Duration.ofMinutes(5),
          Duration.ofSeconds(5),
          Duration.ofDays(7),
          new Timeouts(Duration.ofMillis(500), Duration.ofSeconds(3), Duration.ofSeconds(3)),
          4096);

  public OutboxConfig {
    if (bypass.isNegative() || !interval.isPositive()) {
      throw new IllegalArgumentException("a wait is negative, or the interval is not positive");
    }
    if (retryMax.compareTo(bypass) < 0) {
      throw new IllegalArgumentException("the longest retry time is shorter than the bypass time");
    }
    if (queue < 1) {
      throw new IllegalArgumentException("the queue for a container device holds nothing");
    }
  }

  /// How often to ask whether a container device is back.
  Duration probeInterval() {
    return interval.dividedBy(5);
  }
}
