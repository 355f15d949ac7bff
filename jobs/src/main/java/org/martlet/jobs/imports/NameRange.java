package org.martlet.jobs.imports;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.StoredJob;

/// A part of a pass, as it is stored. It can span many buckets. A page of the report has this
/// form, too, and only findings.
///
/// @param reached all names up to here are in the tally
/// @param end empty for the last range
/// @param size what was in it when it was cut
/// @param waiting why its last turn could not go on; or empty
/// @param pages how many pages of the report it has written. They have the findings of its tally
record NameRange(
    Position reached,
    Optional<Position> end,
    Amount size,
    Tally tally,
    boolean done,
    String waiting,
    String worker,
    long beat,
    @OrEmpty @JsonInclude(JsonInclude.Include.NON_DEFAULT) long pages)
    implements StoredJob {
  static NameRange of(Position after, Optional<Position> end, Amount size) {
    return new NameRange(after, end, size, Tally.ZERO, false, "", "", 0, 0);
  }

  /// With as many of the findings as fit.
  static NameRange page(List<Finding> findings) {
    Tally tally = Tally.ZERO.naming(findings, Tally.MAX_FINDINGS);
    return new NameRange(Position.START, Optional.empty(), Amount.ZERO, tally, true, "", "", 0, 0);
  }

  @Override
  public boolean isRunning() {
    return !done;
  }

  NameRange heldBy(String other, long lastBeat) {
    return new NameRange(reached, end, size, tally, done, waiting, other, lastBeat + 1, pages);
  }

  NameRange at(Position position, Tally more, long written) {
    return new NameRange(
        position,
        end,
        size,
        tally.plus(more).naming(ImportJob.NAMED_FINDINGS),
        done,
        "",
        worker,
        beat,
        written);
  }

  NameRange waitingFor(String reason) {
    return new NameRange(reached, end, size, tally, done, reason, worker, beat, pages);
  }

  NameRange ended() {
    return new NameRange(reached, end, size, tally, true, "", worker, beat, pages);
  }
}
