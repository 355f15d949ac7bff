package org.martlet.e2e.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.martlet.common.protocol.Consistency;

/// How much chaos, and which.
///
/// @param seed of the schedule, the clients and the rings
/// @param length no round begins after so long; the first one always does
/// @param consistency of the cluster; anomalies fail the run only if it is strong
/// @param slow so many times longer than usual do clients rest and faults last
/// @param namespaces whether every member is a network namespace of its own
/// @param work where everything is written; must be empty
record ChaosOptions(
    long seed,
    Duration length,
    Consistency consistency,
    double slow,
    boolean namespaces,
    Path work) {
  private static final int NODES = 5;
  private static final int PATIENCE_SECONDS = 4;
  private static final int BEAT_MILLIS = 500;

  ChaosOptions {
    if (!(slow >= 0.01 && slow <= 10)) {
      throw new IllegalArgumentException("--slow takes a number from 0.01 to 10, not " + slow);
    }
  }

  ClusterShape shape() {
    return new ClusterShape(NODES, 2, List.of(consistency), false, true, seed, PATIENCE_SECONDS);
  }

  Duration beat() {
    return Duration.ofMillis(Math.round(BEAT_MILLIS * slow));
  }

  /// How long a time of the schedule lasts. Faults never get shorter: servers would not notice
  // them.
  Duration stretched(int millis) {
    return Duration.ofMillis(Math.round(millis * Math.max(1, slow)));
  }

  String replay() {
    return "e2e/chaos --seed %d --minutes %d --slow %s".formatted(seed, length.toMinutes(), slow)
        + (consistency == Consistency.STRONG ? "" : " --available")
        + (namespaces ? " --namespaces" : "");
  }
}
