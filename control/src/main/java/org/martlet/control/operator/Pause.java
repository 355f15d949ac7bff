package org.martlet.control.operator;

import java.time.Duration;

/// Waits between the attempts of a command.
public final class Pause {
  private Pause() {}

  /// @throws UserMistake if the thread is interrupted
  public static void of(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserMistake("interrupted", e);
    }
  }
}
