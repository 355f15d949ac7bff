package org.martlet.e2e.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.protocol.Consistency;

/// How much chaos, and which.
///
/// @param seed of the schedule, the clients and the rings
/// @param length no round begins after so long; the first one always does
/// @param consistency of the cluster; anomalies fail the run only if it is strong
/// @param slow so many times longer than usual do clients rest and faults last
/// @param namespaces whether every member is a network namespace of its own
/// @param erasure the scheme of the default policy, beside which there is a replicated one
/// @param away the most nodes that are broken at once, if not the usual number
/// @param work where everything is written; must be empty
record ChaosOptions(
    long seed,
    Duration length,
    Consistency consistency,
    double slow,
    boolean namespaces,
    Optional<Scheme> erasure,
    OptionalInt away,
    Path work) {
  private static final int NODES = 5;
  private static final int PATIENCE_SECONDS = 4;
  private static final int BEAT_MILLIS = 500;
  private static final int WINDOW_SECONDS = 8;
  private static final int GRACE_SECONDS = 2;

  ChaosOptions {
    if (!(slow >= 0.01 && slow <= 10)) {
      throw new IllegalArgumentException("--slow takes a number from 0.01 to 10, not " + slow);
    }
    if (away.orElse(1) < 1) {
      throw new IllegalArgumentException("--away takes a number from 1, not " + away.getAsInt());
    }
  }

  ClusterShape shape() {
    if (erasure.isEmpty()) {
      return shape(NODES, List.of(consistency));
    }
    Scheme scheme = erasure.get();
    int stretch = (int) Math.max(1, slow);
    return shape(Math.max(NODES, scheme.fragments()), List.of(consistency, consistency))
        .with(new Erasure(0, scheme, WINDOW_SECONDS * stretch, GRACE_SECONDS * stretch));
  }

  private ClusterShape shape(int nodes, List<Consistency> policies) {
    return new ClusterShape(nodes, 2, policies, false, true, seed, PATIENCE_SECONDS);
  }

  int mostAway() {
    return Math.min(shape().nodes(), away.orElse(erasure.map(Scheme::parity).orElse(NODES)));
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
        + erasure.map(scheme -> " --erasure " + scheme).orElse("")
        + (away.isPresent() ? " --away " + away.getAsInt() : "")
        + (namespaces ? " --namespaces" : "");
  }
}
