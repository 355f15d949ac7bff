package org.martlet.control.capacity;

import static org.martlet.control.capacity.Series.DAY;
import static org.martlet.control.capacity.Series.HOUR;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// When a policy will be full, if it goes on as in the last 30 days.
///
/// The pace is the median of the slopes between all pairs of samples (Theil and Sen), which wrong
/// samples do not move. It is the growth of the objects, or the loss of free space if that is
/// faster: listings, other policies and other programs use the same disks.
///
/// @param basisSeconds of history behind it
/// @param full in seconds since 1970; only with [Outlook#FILLING]
/// @param sooner the same at the pace of the last three days, if that takes less than half the time
public record Forecast(
    Outlook outlook,
    long basisSeconds,
    long bytesPerDay,
    @Nullable Long full,
    @Nullable Long sooner) {
  private static final long HORIZON = 5 * 365 * DAY;
  private static final int LEAST_SAMPLES = 4;

  /// Some file systems, such as ZFS, change their size a little all the time.
  private static final double SAME_SIZE = 0.002;

  /// What the history allows to say.
  public enum Outlook {
    /// A device does not report its space.
    UNKNOWN,
    FULL,
    /// Less than a day, or too few samples.
    TOO_SHORT,
    NOT_GROWING,
    /// More than five years away.
    DISTANT,
    FILLING
  }

  static Forecast of(Series history, Sample now) {
    Series month = history.upTo(now).since(now.time() - 30 * DAY).thinned(time -> 6 * HOUR);
    long basis = month.seconds();
    Long free = now.freeBytes();
    if (free == null || free == 0) {
      return new Forecast(free == null ? Outlook.UNKNOWN : Outlook.FULL, basis, 0, null, null);
    }
    if (!isEnough(month)) {
      return new Forecast(Outlook.TOO_SHORT, basis, 0, null, null);
    }
    double pace = bytesPerSecond(month);
    double left = free / pace;
    Series days = month.since(now.time() - 3 * DAY);
    double leftLately = isEnough(days) ? free / bytesPerSecond(days) : left;
    Long sooner =
        leftLately < Math.min(left / 2, HORIZON) ? now.time() + Math.round(leftLately) : null;
    long perDay = Math.round(pace * DAY);
    return left <= HORIZON
        ? new Forecast(Outlook.FILLING, basis, perDay, now.time() + Math.round(left), sooner)
        : new Forecast(
            perDay == 0 ? Outlook.NOT_GROWING : Outlook.DISTANT, basis, perDay, null, sooner);
  }

  private static boolean isEnough(Series series) {
    return series.seconds() >= DAY && series.samples().size() >= LEAST_SAMPLES;
  }

  /// Never negative. A disk that was added or removed between two samples is no growth.
  private static double bytesPerSecond(Series series) {
    List<Sample> samples = series.samples();
    List<Double> stored = new ArrayList<>();
    List<Double> lost = new ArrayList<>();
    for (int i = 0; i < samples.size(); i++) {
      Sample late = samples.get(i);
      for (Sample early : samples.subList(0, i)) {
        double seconds = (double) (late.time() - early.time());
        stored.add((late.storedBytes() - early.storedBytes()) / seconds);
        if (early.freeBytes() != null
            && late.freeBytes() != null
            && Math.abs(late.rawBytes() - early.rawBytes()) <= late.rawBytes() * SAME_SIZE) {
          lost.add((early.freeBytes() - late.freeBytes()) / seconds);
        }
      }
    }
    return Math.max(0, Math.max(median(stored), median(lost)));
  }

  private static double median(List<Double> slopes) {
    return slopes.isEmpty() ? 0 : Quantiles.median().compute(slopes);
  }
}
