package org.martlet.common.lifecycle;

import java.time.Duration;
import java.time.Instant;
import org.martlet.common.model.Timestamp;

/// Counts days as Amazon does: an object is due at the first midnight in UTC after its age.
///
/// A day is a number: 0 is the first of January 1970.
public final class Days {
  public static final long SECONDS = Duration.ofDays(1).toSeconds();

  private Days() {}

  /// The day of a moment.
  public static long of(Timestamp moment) {
    return moment.ticks() / (SECONDS * Timestamp.TICKS_PER_SECOND);
  }

  /// The day of a moment.
  public static long of(Instant moment) {
    return Math.floorDiv(moment.getEpochSecond(), SECONDS);
  }

  /// The day on which another version took the place of an old one.
  ///
  /// If a rule did that, its delete marker has the clock of [#removal], which may be a day early.
  ///
  /// @param written the clock of the old version
  /// @param by the clock of the other one
  public static long replaced(Timestamp written, Timestamp by) {
    long day = of(by);
    boolean isByRule = by.equals(begin(day)) || by.equals(written.nextTick());
    return isByRule ? day + 1 : day;
  }

  /// The clock with which rules remove or hide an object.
  ///
  /// It is not so old that it is forgotten before all replicas know it, and not so new that it
  /// could win against a running write.
  ///
  /// @param written the clock of the object
  public static Timestamp removal(Timestamp written, long today) {
    return Timestamp.max(written.nextTick(), begin(today - 1));
  }

  /// Whether a delete marker has a clock of [#removal]. Those of clients have a random offset; that
  /// of an expiry has another whole second, or the offset 1.
  public static boolean isOfRule(Timestamp marker) {
    return marker.offset() == 0
        && (marker.equals(begin(of(marker))) || marker.ticks() % Timestamp.TICKS_PER_SECOND != 0);
  }

  /// The midnight at which a day begins.
  public static Timestamp begin(long day) {
    return Timestamp.ofTicks(day * SECONDS * Timestamp.TICKS_PER_SECOND);
  }

  /// The day from which something is due.
  ///
  /// @param since the day from which its age counts
  public static long due(long since, int age) {
    return since + age + 1;
  }

  /// The latest day on which a due object can have been written.
  public static long lastDue(long today, int age) {
    return today - age - 1;
  }
}
