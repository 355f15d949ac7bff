package org.martlet.jobs.restore;

import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// One restore or undo of a bucket, and how far it is.
///
/// @param note what it waits for, or why it has ended early; otherwise empty
public record Restore(
    int number,
    RestoreOrder order,
    State state,
    Instant begun,
    Optional<Instant> ended,
    Position progress,
    String note) {

  /// How long after its beginning it can be undone.
  static final Duration KEPT = Duration.ofDays(30);

  public enum State {
    RUNNING,
    PAUSED,
    CANCELLING,
    CANCELLED,
    DONE;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param after the [RestorePage#next] of the last page that is done
  /// @param pages how many its report has
  public record Position(String after, long pages, RestoreTally tally) {
    static final Position START = new Position("", 0, RestoreTally.ZERO);
  }

  public boolean hasEnded() {
    return ended.isPresent();
  }

  Restore in(State other) {
    return new Restore(number, order, other, begun, ended, progress, note);
  }

  Restore noting(String text) {
    return new Restore(number, order, state, begun, ended, progress, text);
  }

  Restore endedAs(State last, Instant now) {
    return new Restore(
        number, order, last, begun, Optional.of(Comparators.max(now, begun)), progress, note);
  }

  Restore after(RestorePage page, Instant now) {
    Position next =
        new Position(
            page.next().orElse(""),
            progress.pages + (page.steps().isEmpty() ? 0 : 1),
            progress.tally.plus(page));
    Restore further = new Restore(number, order, state, begun, ended, next, "");
    return page.next().isPresent() ? further : further.endedAs(State.DONE, now);
  }
}
