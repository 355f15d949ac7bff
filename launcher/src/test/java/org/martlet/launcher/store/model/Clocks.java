package org.martlet.launcher.store.model;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/// The true time, and how far the clock of a machine may be from it.
public record Clocks(InstantSource source, Duration skew) {
  /// A request that takes longer is not judged by the time at which it was sent.
  public static final Duration PROMPT = Duration.ofSeconds(5);

  public Instant now() {
    return source.instant();
  }

  boolean mayHaveCome(Instant moment) {
    return !now().plus(skew).plus(PROMPT).isBefore(moment);
  }

  /// "Days end at midnight in UTC."
  boolean mayBeOld(Instant since, int days) {
    return days > 0
        && mayHaveCome(
            since.minus(skew).truncatedTo(ChronoUnit.DAYS).plus(days + 1L, ChronoUnit.DAYS));
  }
}
