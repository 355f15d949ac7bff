package org.martlet.control.log;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What a warning or an error says. Equal ones can be counted together.
///
/// @param level `warn` or `error`
/// @param message without the stack trace
/// @param error the exception and its causes, without their places; null if there is none
/// @param txn the transaction id of the request; null if it is about none
public record LogEvent(
    String level, String logger, String message, @Nullable String error, @Nullable String txn) {
  /// @param time of the last one
  /// @param count how often it came since the first that is remembered
  public record Seen(@JsonUnwrapped LogEvent event, Instant time, long count) {}
}
