package org.martlet.jobs.imports;

import java.util.Locale;
import java.util.Objects;
import org.martlet.remote.SourceFault;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends a turn, because more than one name is affected. The job waits, and tries again.
final class Obstacle extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final Logger LOG = LoggerFactory.getLogger(Obstacle.class);

  Obstacle(Exception cause) {
    super(inWords(cause), null, false, false);
  }

  /// For the operator. A defect is logged.
  static String inWords(Throwable problem) {
    return Finding.bounded(
        switch (problem) {
          case Obstacle known -> String.valueOf(known.getMessage());
          case SourceFault fault -> "At the source: " + fault.getMessage();
          case Failure failure ->
              Objects.requireNonNullElse(failure.text(), inWords(failure.kind()));
          default -> {
            LOG.error("an import has met an unexpected error", problem);
            yield "An unexpected error; see the proxy's log.";
          }
        });
  }

  private static String inWords(Failure.Kind kind) {
    return switch (kind) {
      case UNAVAILABLE, FULL ->
          "Too few storage servers answer, or have room. See 'martlet status'.";
      default ->
          "This cluster refuses it: "
              + kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
              + ".";
    };
  }
}
