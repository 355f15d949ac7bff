package org.martlet.replicator.sweep;

import java.time.Duration;
import java.util.Optional;

/// When a [Source] is read next, and what it has left open. Times are of the monotonic clock.
final class Cursor {
  private final Source source;
  private final SweepPace pace;
  private long lastRead;

  /// Empty between two laps.
  private Optional<Duration> pause = Optional.empty();

  private boolean isInLap;
  private boolean failing;
  private long open;
  private int waitingPages;

  Cursor(Source source, SweepPace pace, long now) {
    this.source = source;
    this.pace = pace;
    this.lastRead = now;
  }

  Source source() {
    return source;
  }

  /// Nanoseconds until its next page; not positive if that is due.
  long dueIn(long now) {
    if (pause.isEmpty() && waitingPages > 0 && !source.isUrgent()) {
      // A new lap would only find the same again.
      return Long.MAX_VALUE;
    }
    return pause.orElseGet(source::rest).toNanos() - (now - lastRead);
  }

  /// Garbage goes at full speed, and the search for it slowly.
  ///
  /// @param fruitless how many suspects of the page were asked about in vain
  void read(Source.Page page, int fruitless, long now) {
    open = pause.isEmpty() ? 0 : open;
    isInLap = true;
    failing = false;
    lastRead = now;
    pause =
        page.endsLap()
            ? Optional.empty()
            : Optional.of(
                pace.tick().multipliedBy(source.isUrgent() ? 0 : fruitless).dividedBy(Source.PAGE));
  }

  /// Tells the source once that its lap has ended.
  void endLapIfOver() {
    if (isInLap && pause.isEmpty() && waitingPages == 0) {
      isInLap = false;
      source.lapEnded();
    }
  }

  void failed(long now) {
    failing = true;
    open++;
    lastRead = now;
    pause = Optional.of(pace.retry());
  }

  boolean isFailing() {
    return failing;
  }

  void pageWaits() {
    waitingPages++;
  }

  void pageEnds() {
    waitingPages--;
  }

  void leftOpen(Source.Bookmark page, int suspects) {
    open += suspects;
    if (suspects > 0) {
      source.leftOpen(page);
    }
  }

  /// The suspects that the current or last lap could not decide, or not remove.
  long open() {
    return open;
  }
}
