package org.martlet.identity;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.ExponentialBackoff.Pause;

/// Keeps Martlet from repeating its own password after a refusal: a few failed log-ins lock the
/// account, for all proxies, and also for the right password.
///
/// - Threads: any.
public final class RefusedCredential {
  public static final Duration FIRST_PAUSE = Duration.ofMinutes(15);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(FIRST_PAUSE, Duration.ofHours(4));

  private final InstantSource clock;
  private Pause pause = Pause.NONE;

  public RefusedCredential(InstantSource clock) {
    this.clock = clock;
  }

  /// While no log-in may be tried, a text for operators that says so.
  public synchronized Optional<String> pause() {
    return BACKOFF.lasts(pause, clock.instant()) ? Optional.of(text()) : Optional.empty();
  }

  /// @return as [#pause]
  public synchronized String refused() {
    pause = BACKOFF.failed(pause, clock.instant());
    return text();
  }

  public synchronized void accepted() {
    pause = new Pause(0, pause.until());
  }

  private String text() {
    return "Failed log-ins can lock that account, so the proxy makes the next attempt in "
        + Math.ceilDiv(Duration.between(clock.instant(), pause.until()).toSeconds(), 60)
        + " min. Correct the password, and unlock the account if it is locked";
  }
}
