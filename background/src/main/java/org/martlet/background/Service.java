package org.martlet.background;

import java.time.Duration;
import java.util.Optional;

/// Background work that is done in passes.
public interface Service {
  /// Does the present work. Faults of devices are counted, not thrown.
  ///
  /// - Threads: one at a time; blocks.
  void pass();

  /// The time between the starts of two passes.
  Duration interval();

  /// The time from the start of the last pass to that of the next one. It is shorter than
  /// [#interval] if there is work left.
  ///
  /// - Threads: that of [#pass].
  default Duration untilNext() {
    return interval();
  }

  /// No pass begins while it is closed, and a long one waits or ends between two pieces of work.
  Gate gate();

  /// Empty if operators may pause it.
  default Optional<String> whyNoPause() {
    return Optional.empty();
  }

  default String whyNoRate() {
    return "it shares that of replication";
  }

  /// Ends the work that goes on between passes. No pass follows.
  default void stop() {}

  /// The work so far; any thread.
  ServiceStatus status();
}
