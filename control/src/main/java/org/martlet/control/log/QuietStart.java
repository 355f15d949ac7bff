package org.martlet.control.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.LogFields;
import org.slf4j.Marker;

/// Keeps what a start does as a matter of course off the screen: settings, steps, and the requests
/// with which the server sets itself up. Warnings and the requests of clients pass.
///
/// - Threads: any.
final class QuietStart extends TurboFilter {
  private final Set<String> heard;
  private final String challenged;

  /// @param heard the names of loggers whose lines pass
  /// @param challenged the path at which the server asks itself for a challenge
  QuietStart(Set<String> heard, String challenged) {
    this.challenged = challenged;
    this.heard = heard;
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] params,
      @Nullable Throwable t) {
    // A call without a message only asks whether the level is on.
    if (format == null || !level.equals(Level.INFO) || heard.contains(logger.getName())) {
      return FilterReply.NEUTRAL;
    }
    boolean isOfClient =
        params != null && params.length == 1 && params[0] instanceof LogFields line && !isOwn(line);
    return isOfClient ? FilterReply.NEUTRAL : FilterReply.DENY;
  }

  private boolean isOwn(LogFields request) {
    Map<String, String> fields = new HashMap<>();
    request.forEach((name, value) -> fields.put(name, value.toString()));
    String user = fields.getOrDefault("user", "");
    boolean asksForChallenge =
        challenged.equals(fields.get("target")) && "401".equals(fields.get("status"));
    return user.startsWith(".cluster:") || user.endsWith(":.operator") || asksForChallenge;
  }
}
