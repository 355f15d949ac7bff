package org.martlet.common.runtime;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/// Slows down people who guess keys. After some failures, each further one doubles a pause, for the
/// address and for the user.
///
/// - Bound: the last 10,000 addresses and users that failed.
/// - Threads: any.
public final class Attempts {
  private static final int KNOWN = 10_000;
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
  private static final Duration FORGOTTEN = Duration.ofMinutes(15);

  private record Failures(int count, Instant last) {
    Instant next(int free) {
      return count < free ? last : last.plus(BACKOFF.pause(count - free));
    }
  }

  private final int free;
  private final InstantSource clock;
  private final Map<String, Failures> failures =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Failures> eldest) {
          return size() > KNOWN;
        }
      };

  /// @param free the failure after which the first pause comes
  public Attempts(InstantSource clock, int free) {
    this.free = free;
    this.clock = clock;
  }

  /// After how many seconds these may try again; 0 for now.
  public synchronized long pause(String... who) {
    Instant now = clock.instant();
    long longest = 0;
    for (String one : who) {
      Failures failed = failures.get(one);
      if (failed != null && failed.next(free).isAfter(now)) {
        longest = Math.max(longest, Duration.between(now, failed.next(free)).toSeconds() + 1);
      }
    }
    return longest;
  }

  public synchronized void failed(String... who) {
    Instant now = clock.instant();
    for (String one : who) {
      Failures before = failures.remove(one);
      boolean counts = before != null && before.last().plus(FORGOTTEN).isAfter(now);
      failures.put(one, new Failures(counts && before != null ? before.count() + 1 : 1, now));
    }
  }

  public synchronized void succeeded(String... who) {
    for (String one : who) {
      failures.remove(one);
    }
  }
}
