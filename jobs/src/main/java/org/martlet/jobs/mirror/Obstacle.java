package org.martlet.jobs.mirror;

import java.util.Locale;
import java.util.Objects;
import org.martlet.common.mirror.MirrorFinding;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends a turn, because more than one row is affected. The walk waits, and tries again.
final class Obstacle extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final Logger LOG = LoggerFactory.getLogger(Obstacle.class);

  Obstacle(String reason) {
    super(reason, null, false, false);
  }

  /// For the operator. A defect is logged.
  static String inWords(Exception problem) {
    return MirrorFinding.bounded(
        switch (problem) {
          case Obstacle known -> String.valueOf(known.getMessage());
          case SourceFault fault -> "At the destination: " + fault.getMessage();
          case Failure failure ->
              Objects.requireNonNullElse(
                  failure.text(),
                  "This cluster's storage reports: "
                      + failure.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                      + ".");
          default -> {
            LOG.error("the walk of a mirror has met an unexpected error", problem);
            yield "An unexpected error; see the proxy's log.";
          }
        });
  }
}
