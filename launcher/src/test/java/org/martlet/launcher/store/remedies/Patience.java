package org.martlet.launcher.store.remedies;

import java.time.Duration;

/// Limits the turns that background work gets. Some of that work runs in real time, so a slow host
/// gets more turns. Only a cell that fails uses them up.
final class Patience {
  private static final int TURNS = 4;
  private static final Duration TIME = Duration.ofSeconds(Long.getLong("remedies.patience", 30));

  private final long begun = System.nanoTime();
  private int turns;

  /// Counts a turn.
  boolean remains() {
    return ++turns < TURNS || System.nanoTime() - begun < TIME.toNanos();
  }
}
