package org.martlet.jobs.imports;

import java.util.Optional;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.StoredJob;

/// A part of a pass, as it is stored. It can span many buckets. With findings, it stays as a page
/// of the report.
///
/// @param reached all names up to here are in the tally
/// @param end empty for the last range
/// @param size what was in it when it was cut
/// @param waiting why its last turn could not go on; or empty
record NameRange(
    Position reached,
    Optional<Position> end,
    Amount size,
    Tally tally,
    boolean done,
    String waiting,
    String worker,
    long beat)
    implements StoredJob {
  static NameRange of(Position after, Optional<Position> end, Amount size) {
    return new NameRange(after, end, size, Tally.ZERO, false, "", "", 0);
  }

  @Override
  public boolean isRunning() {
    return !done;
  }

  NameRange heldBy(String other, long lastBeat) {
    return new NameRange(reached, end, size, tally, done, waiting, other, lastBeat + 1);
  }

  NameRange at(Position position, Tally more) {
    return new NameRange(
        position, end, size, tally.plus(more).naming(Tally.MAX_FINDINGS), done, "", worker, beat);
  }

  NameRange waitingFor(String reason) {
    return new NameRange(reached, end, size, tally, done, reason, worker, beat);
  }

  NameRange ended() {
    return new NameRange(reached, end, size, tally, true, "", worker, beat);
  }
}
