package org.martlet.common.device;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.martlet.common.disk.DiskFull;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.runtime.WitnessedClock;

/// Decides whether a device that was away may come back with its data.
///
/// The others forget a tombstone when it is `reclaimAge` old and all of them have it. If a device
/// was away for longer, its data may have been deleted by a tombstone that nobody remembers. The
/// device would bring deleted objects back. Time in which all machines were away does not count.
///
/// @param check whether to refuse such devices
/// @param reclaimAge how long others remember deletions
public record RejoinRule(boolean check, Duration reclaimAge) {
  public static final RejoinRule DEFAULT = new RejoinRule(true, Duration.ofDays(7));

  private static final int NOTES_PER_AGE = 100;
  private static final Duration NOTE_LAG_MAX = Duration.ofHours(1);

  public RejoinRule {
    if (!reclaimAge.isPositive()) {
      throw new IllegalArgumentException("the reclaim age is not above zero: " + reclaimAge);
    }
  }

  /// How much longer than the reclaim age deletions are kept: the largest possible difference
  /// between the clocks of two servers that accept each other's requests.
  public static Duration clockMargin(Duration reclaimAge) {
    return Comparators.min(reclaimAge.dividedBy(10), BackendSignature.WINDOW);
  }

  /// Deletions from before this moment may be forgotten.
  public Timestamp lapsedBefore(Instant now) {
    return Timestamp.of(now.minus(reclaimAge).minus(clockMargin(reclaimAge)));
  }

  /// How far the file of a serving device may be behind its last pass.
  public Duration noteLag() {
    return Comparators.min(reclaimAge.dividedBy(NOTES_PER_AGE), NOTE_LAG_MAX);
  }

  /// Whether a device was away for so long that its data can no longer be trusted.
  public boolean isStale(Instant last, InstantSource clock) {
    return isStale(last.plus(WitnessedClock.unseen(clock)), clock.instant());
  }

  private boolean isStale(Instant last, Instant now) {
    return check && Duration.between(last, now).compareTo(reclaimAge) > 0;
  }

  /// Checks a device with data before it is opened.
  ///
  /// @throws DeviceRefused if it was away for too long; the message says what to do
  /// @throws IOException if the disk fails
  public void check(LastPass pass, Path root, InstantSource clock) throws IOException {
    if (!check) {
      return;
    }
    Instant now = clock.instant();
    Instant last = pass.read().orElse(now);
    Instant excused = last.plus(WitnessedClock.unseen(clock));
    if (isStale(excused, now)) {
      throw new DeviceRefused(
          "%s was last in touch with the devices that it shares its data with at %s, longer ago than "
                  .formatted(root, last)
              + "the reclaim age (%d h): what was deleted since may be forgotten there and come back from here; "
                  .formatted(reclaimAge.toHours())
              + howToRejoin(root));
    }
    if (isStale(last, now)) {
      try {
        pass.write(excused);
      } catch (DiskFull e) {
        // It can still be read, and the next start excuses it again.
      }
    }
  }

  static String howToRejoin(Path root) {
    return ("set a wrong clock. If all machines were off, start all; failing that,"
            + " 'martlet rejoin-device --trust %1$s' takes its data as it is. Only if the others have served meanwhile, and"
            + " have all data: 'martlet rejoin-device --discard-stale %1$s' moves its data aside and"
            + " lets it begin empty")
        .formatted(root);
  }
}
