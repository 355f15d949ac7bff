package org.martlet.objectserver.outbox;

import java.time.Duration;

/// The bounds of how long the answer to a change waits for a container device.
///
/// @param least for a device that a majority can do without, however fast it has been
/// @param most for any device; it wins over `least`
public record AnswerWait(Duration least, Duration most) {
  public AnswerWait {
    if (least.isNegative() || most.isNegative()) {
      throw new IllegalArgumentException("the wait of an answer is negative");
    }
  }
}
