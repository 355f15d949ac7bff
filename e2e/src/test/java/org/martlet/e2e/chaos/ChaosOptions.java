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
/// @param seed of the schedule and the clients
/// @param length no round begins after so long; the first one always does
/// @param consistency of the cluster; anomalies fail the run only if it is strong
/// @param slow so many times longer than usual do clients rest and faults last
/// @param namespaces whether every machine is a network namespace of its own
/// @param erasure the scheme of the default policy, beside which there is a replicated one
/// @param away the most machines that are broken at once, if not the usual number
/// @param work where everything is written; must be empty
record ChaosOptions(
    long seed,
    Duration length,
    Consistency consistency,
    double slow,
    boolean namespaces,
    int machines,
    Optional<Scheme> erasure,
    boolean encrypts,
    OptionalInt away,
    Events events,
    Path work) {

  private static final int BEAT_MILLIS = 500;

  ChaosOptions {
    if (!(slow >= 0.01 && slow <= 10)) {
      throw new IllegalArgumentException("--slow takes a number from 0.01 to 10, not " + slow);
    }
    if (away.orElse(1) < 1) {
      throw new IllegalArgumentException("--away takes a number from 1, not " + away.getAsInt());
    }
    if (machines < 3 || machines > 20) {
      throw new IllegalArgumentException("--machines takes a number from 3 to 20, not " + machines);
    }
    events.check(machines, Faults.present(namespaces));
  }

  boolean mayCome(FaultKind kind) {
    return events.equals(Events.BY_LOT)
        ? kind.comesByLot()
        : events.steps().stream().flatMap(List::stream).anyMatch(event -> event.kind() == kind);
  }

  int mostAway() {
    return Math.min(machines, away.orElse(erasure.map(Scheme::parity).orElse(machines)));
  }

  Duration beat() {
    return Duration.ofMillis(Math.round(BEAT_MILLIS * slow));
  }

  /// How long a time of the schedule lasts. Faults never get shorter: servers would miss them.
  Duration stretched(int millis) {
    return Duration.ofMillis(Math.round(millis * Math.max(1, slow)));
  }

  String replay() {
    return "e2e/chaos --seed %d --minutes %d --slow %s --machines %d"
            .formatted(seed, length.toMinutes(), slow, machines)
        + (consistency == Consistency.STRONG ? "" : " --available")
        + erasure.map(scheme -> " --erasure " + scheme).orElse("")
        + (encrypts ? "" : " --no-encryption")
        + (away.isPresent() ? " --away " + away.getAsInt() : "")
        + (events.equals(Events.BY_LOT) ? "" : " --events " + events)
        + (namespaces ? " --namespaces" : "");
  }
}
