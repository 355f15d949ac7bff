package org.martlet.control.cluster;

import java.util.List;
import java.util.Optional;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;

/// How far a change of machines and disks is. It is only shown: the record decides what happens.
///
/// @param by the operator
/// @param startedMillis since 1970, by the clock of the machine that takes the steps
/// @param changes as the plan names them
/// @param reasons what the data waits for, or why no further step is taken
public record Progress(
    String by,
    long startedMillis,
    State state,
    List<String> changes,
    Figures figures,
    List<String> reasons) {
  static final int MAX_BYTES = 256 << 10;

  public Progress {
    changes = List.copyOf(changes);
    reasons = List.copyOf(reasons);
  }

  /// Whether somebody takes the steps.
  public enum State {
    RUNNING,
    DONE,
    STOPPED
  }

  /// @param step how many have been stored
  /// @param bytes what the plan copies
  /// @param partitions those that the present passes have left
  public record Figures(
      int step, int steps, long copied, long bytes, long partitions, long secondsLeft) {}

  Progress stopped(String why) {
    return new Progress(by, startedMillis, State.STOPPED, changes, figures, List.of(why));
  }

  /// Empty if it is damaged.
  static Optional<Progress> read(byte[] content) {
    try {
      return Optional.of(Json.read(content, Progress.class));
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
