package org.martlet.common.runtime;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;

/// Pauses that grow with each failure, up to a limit. It neither reads a clock nor sleeps.
public record ExponentialBackoff(Duration first, Duration longest, double factor) {
  /// The pause after some failures in a row.
  public record Pause(int failures, Instant until) {
    public static final Pause NONE = new Pause(0, Instant.MIN);

    public boolean lasts(Instant now) {
      return now.isBefore(until);
    }
  }

  /// Doubles each time.
  public ExponentialBackoff(Duration first, Duration longest) {
    this(first, longest, 2);
  }

  /// @param earlier how many pauses there were before this one
  public Duration pause(int earlier) {
    return grown(first, Math.pow(factor, Math.max(0, earlier)));
  }

  /// The pause that follows another.
  public Duration longer(Duration pause) {
    return grown(pause, factor);
  }

  /// A pause that would end later than any can comes from a clock that has been set back since.
  public boolean lasts(Pause pause, Instant now) {
    return pause.lasts(now) && !pause.lasts(now.plus(longest));
  }

  /// A failure during a pause does not count: its attempt began before the pause.
  public Pause failed(Pause before, Instant now) {
    return lasts(before, now)
        ? before
        : new Pause(before.failures + 1, now.plus(pause(before.failures)));
  }

  private Duration grown(Duration pause, double times) {
    return Comparators.min(Duration.ofNanos((long) (pause.toNanos() * times)), longest);
  }
}
