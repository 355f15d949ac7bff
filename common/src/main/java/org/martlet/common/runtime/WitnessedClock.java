package org.martlet.common.runtime;

import com.google.common.base.Ticker;
import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The wall clock of a process, with a second opinion: the *reckoned* time. That is the last time
/// that was believed, plus what the monotonic clock has counted since. While the two differ, the
/// clock is *in doubt*.
///
/// [#instant] is always the wall clock. Whatever deletes by age or ends a lock reads [#proven].
/// The static methods take any other clock at its word.
///
/// - Source: `docs/adr/0075-a-witnessed-clock.md`.
/// - Threads: any; never blocks.
public final class WitnessedClock implements Timing {
  /// A smaller step forward is believed at once. Servers accept this difference from each other.
  public static final Duration LEAP = Duration.ofMinutes(5);

  /// A shorter stop is believed at once, and a clock that is behind by more takes no writes.
  public static final Duration FAR = Duration.ofHours(1);

  /// So long a new time must last.
  public static final Duration TRIAL = Duration.ofDays(1);

  private final Timing machine;
  private final Ticker ticker;
  private final List<BooleanSupplier> hearings = new CopyOnWriteArrayList<>();

  /// The last look at both clocks.
  private Instant wall;

  private long ticks;
  private Instant reckoned;
  private boolean hasRecalled;

  /// The oldest leap that is not believed yet.
  private @Nullable Leap onTrial;

  /// The last leap that all machines have made, from the moment in which it was believed.
  private @Nullable Leap shared;

  /// @param since by the ticker
  private record Leap(Duration size, long since) {}

  /// What a later run must know.
  ///
  /// @param leap the one that is on trial, or zero
  /// @param lasted how much of its trial is over
  public record Note(Instant reckoned, Duration leap, Duration lasted) {}

  public WitnessedClock(Timing machine) {
    this.machine = machine;
    this.ticker = machine.ticker();
    this.ticks = ticker.read();
    this.wall = machine.instant();
    this.reckoned = wall;
  }

  /// The time that has certainly come: the earlier of the two.
  public static Instant proven(InstantSource clock) {
    return clock instanceof WitnessedClock witnessed ? witnessed.earlier() : clock.instant();
  }

  /// The later of the two, for a note from which an age will be counted.
  public static Instant latest(InstantSource clock) {
    Instant wall = clock.instant();
    return doubt(clock).filter(wall::isBefore).orElse(wall);
  }

  /// Whether the clock is so far behind that it would shorten the life of what it dates.
  public static boolean isBehind(InstantSource clock) {
    return clock instanceof WitnessedClock witnessed && witnessed.isFarBehind();
  }

  /// The reckoned time, if the clock is in doubt.
  public static Optional<Instant> doubt(InstantSource clock) {
    return clock instanceof WitnessedClock witnessed ? witnessed.doubted() : Optional.empty();
  }

  /// How much of the time up to now no machine has seen, so that none has forgotten a deletion.
  public static Duration unseen(InstantSource clock) {
    return clock instanceof WitnessedClock witnessed ? witnessed.sharedLeap() : Duration.ZERO;
  }

  /// Whether a short pause has yet to end. An end that is [#FAR] away was set by a wrong clock.
  public static boolean isToCome(Instant end, Instant now) {
    return now.isBefore(end) && !now.plus(FAR).isBefore(end);
  }

  /// Adds a condition without which a leap does not count as shared, and no trial ends.
  ///
  /// @param areOthersHeard whether enough other machines have told their time; must not block
  public void await(BooleanSupplier areOthersHeard) {
    hearings.add(areOthersHeard);
  }

  public synchronized Instant reckoned() {
    look();
    return reckoned;
  }

  public synchronized Note note() {
    look();
    return onTrial == null
        ? new Note(reckoned, Duration.ZERO, Duration.ZERO)
        : new Note(reckoned, onTrial.size, Duration.ofNanos(ticks - onTrial.since));
  }

  /// At the start: a disk has this note of an earlier run. The latest one counts. Its trial goes
  /// on, or a machine that is switched off every night would fall behind for ever.
  public synchronized void recall(Note note) {
    look();
    Instant told =
        Duration.between(note.reckoned, wall).abs().compareTo(FAR) <= 0 ? wall : note.reckoned;
    if (!hasRecalled || told.isAfter(reckoned)) {
      reckoned = told;
      onTrial =
          note.leap.isPositive()
              ? new Leap(note.leap, ticks - Comparators.min(note.lasted.abs(), TRIAL).toNanos())
              : null;
    }
    hasRecalled = true;
    look();
  }

  /// Another machine has reckoned this time.
  public synchronized void hear(Instant theirs) {
    look();
    if (Duration.between(theirs, wall).abs().compareTo(LEAP) <= 0) {
      if (onTrial != null) {
        // If the others were heard in doubt before, they have only been the first to believe.
        believe(onTrial.size);
      }
      reckoned = wall;
    } else if (theirs.isAfter(reckoned.plus(LEAP)) && theirs.isBefore(wall)) {
      reckoned = theirs;
      onTrial = null;
    }
  }

  /// An operator says that the wall clock is right.
  public synchronized void confirm() {
    believe(look());
  }

  private synchronized Instant earlier() {
    look();
    return Comparators.min(wall, reckoned);
  }

  private synchronized boolean isFarBehind() {
    return look().compareTo(FAR.negated()) < 0;
  }

  private synchronized Optional<Instant> doubted() {
    return look().isZero() ? Optional.empty() : Optional.of(reckoned);
  }

  /// It still counts for a while after it is believed, until the devices have noted a pass.
  private synchronized Duration sharedLeap() {
    Duration ahead = look();
    Duration past = shared == null || hasLasted(shared) ? Duration.ZERO : shared.size;
    return ahead.isPositive() && areOthersHeard() ? past.plus(ahead) : past;
  }

  /// @return how far the wall clock is ahead of the reckoned time
  private Duration look() {
    long before = ticks;
    do {
      // A pause between the two readings must not look like a leap.
      ticks = ticker.read();
      wall = machine.instant();
    } while (ticker.read() - ticks > LEAP.toNanos() / 2);
    reckoned = reckoned.plusNanos(ticks - before);
    Duration ahead = Duration.between(reckoned, wall);
    if (ahead.abs().compareTo(LEAP) <= 0) {
      reckoned = wall;
      onTrial = null;
      return Duration.ZERO;
    }
    if (ahead.compareTo(FAR.negated()) < 0) {
      onTrial = null;
    } else if (onTrial == null || ahead.plus(LEAP).compareTo(onTrial.size) < 0) {
      // A further leap forward leaves the trial as it is, so a laptop catches up night by night.
      onTrial = new Leap(ahead, ticks);
    } else if (hasLasted(onTrial) && areOthersHeard()) {
      believe(onTrial.size);
      return look();
    }
    return ahead;
  }

  private void believe(Duration leap) {
    reckoned = reckoned.plus(leap);
    onTrial = null;
    if (leap.isPositive() && areOthersHeard()) {
      shared = new Leap(leap, ticks);
    }
  }

  private boolean hasLasted(Leap leap) {
    return ticks - leap.since >= TRIAL.toNanos();
  }

  private boolean areOthersHeard() {
    return hearings.stream().allMatch(BooleanSupplier::getAsBoolean);
  }

  @Override
  public Instant instant() {
    return machine.instant();
  }

  @Override
  public long millis() {
    return machine.millis();
  }

  @Override
  public Ticker ticker() {
    return ticker;
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    machine.sleep(time);
  }

  @Override
  public LoopTimer timer(String loop) {
    return machine.timer(loop);
  }

  @Override
  public Chores chores() {
    return machine.chores();
  }
}
