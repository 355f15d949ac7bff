package org.martlet.common.runtime;

import java.time.InstantSource;
import java.util.TreeSet;
import org.martlet.common.model.Timestamp;

/// Issues timestamps from a clock, and never the same one twice.
///
/// [#next] only goes forward, even if the clock goes back a little. It follows a larger step back,
/// unless the [WitnessedClock] says that the clock is behind.
///
/// [#nextAfter] may go ahead of the clock, to exceed a timestamp of another proxy. Later timestamps
/// must not follow it into the future, so the source remembers those that it issued ahead, and
/// skips them when the clock gets there.
///
/// Threads: any.
public final class TimestampSource {
  /// If the source is at most this far ahead of the clock, it does no harm to continue from there:
  /// 10 ms.
  private static final long NEAR_TICKS = Timestamp.TICKS_PER_SECOND / 100;

  private static final long LEAP_TICKS =
      WitnessedClock.LEAP.toSeconds() * Timestamp.TICKS_PER_SECOND;
  private static final int AHEAD_MAX = 100_000;

  private final InstantSource clock;
  private final TreeSet<Long> ahead = new TreeSet<>();
  private long last;
  private long lastReading;

  public TimestampSource(InstantSource clock) {
    this.clock = clock;
  }

  /// The present time, or the first moment after the last issued one.
  public synchronized Timestamp next() {
    return Timestamp.ofTicks(forward(0));
  }

  /// The present time, or the first free moment after another timestamp if that is later.
  public synchronized Timestamp nextAfter(Timestamp other) {
    long now = now(reading());
    long wanted = other.ticks() + 1;
    if (wanted - now <= NEAR_TICKS || ahead.size() >= AHEAD_MAX) {
      return Timestamp.ofTicks(forward(wanted));
    }
    while (!ahead.add(wanted)) {
      wanted++;
    }
    return Timestamp.ofTicks(wanted);
  }

  private long reading() {
    return Timestamp.of(clock.instant()).ticks();
  }

  /// @param ticks a reading of the clock
  private long now(long ticks) {
    boolean wasAhead = last - ticks > LEAP_TICKS && !WitnessedClock.isBehind(clock);
    return wasAhead ? ticks : Math.max(ticks, last + stride(ticks));
  }

  /// Until the clock has caught up, dates go on at half its speed, from a new second. If they stood
  /// still, `If-Modified-Since` would miss an overwrite. A leap of the clock is no time that
  // passes.
  private long stride(long ticks) {
    long second = Timestamp.TICKS_PER_SECOND;
    long passed = ticks - lastReading;
    if (ticks > last) {
      return 1;
    }
    if (passed < -second || passed > LEAP_TICKS) {
      return second;
    }
    return last - lastReading > second ? Math.max(1, passed / 2) : 1;
  }

  private long forward(long atLeast) {
    long reading = reading();
    long ticks = Math.max(atLeast, now(reading));
    lastReading = reading;
    while (ahead.contains(ticks)) {
      ticks++;
    }
    ahead.headSet(ticks).clear();
    last = ticks;
    return ticks;
  }
}
