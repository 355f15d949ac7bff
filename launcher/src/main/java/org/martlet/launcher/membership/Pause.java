package org.martlet.launcher.membership;

import java.time.Duration;
import org.martlet.launcher.terminal.UserMistake;

/// Waits between the attempts of a command.
final class Pause {
  private Pause() {}

  static void of(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UserMistake("interrupted", e);
    }
  }
}
