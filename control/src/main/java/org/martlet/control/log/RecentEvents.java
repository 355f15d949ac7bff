package org.martlet.control.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.common.runtime.LogFields;
import org.martlet.control.log.LogEvent.Seen;

/// Remembers the latest warnings and errors of the process, and the latest requests that it
/// answered with a server error.
///
/// - Bound: [#MOST] of each, with texts of up to [#LONGEST] characters, or [#LONGEST_FAILURE].
///   Equal ones count as one, so that an error that repeats does not displace all others. Nothing
///   that an event refers to outlives the call.
/// - Threads: any.
final class RecentEvents extends UnsynchronizedAppenderBase<ILoggingEvent> {
  static final int MOST = 200;
  static final int LONGEST = 500;

  /// A failed request comes with the answers of its devices.
  private static final int LONGEST_FAILURE = 4000;

  private final Map<LogEvent, Seen> warnings = new LinkedHashMap<>();
  private final Map<LogEvent, Seen> failures = new LinkedHashMap<>();

  @Override
  protected void append(ILoggingEvent event) {
    Object[] arguments = event.getArgumentArray();
    if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
      String level = event.getLevel().toString().toLowerCase(Locale.ROOT);
      String error = error(event.getThrowableProxy());
      note(
          warnings,
          event(
              event,
              level,
              shortened(DirectoryLink.resolvedIn(String.valueOf(event.getFormattedMessage()))),
              error,
              arguments),
          event.getInstant());
    } else if (arguments != null
        && arguments.length == 1
        && arguments[0] instanceof LogFields request) {
      String failure = request.failure();
      if (failure != null) {
        note(
            failures,
            event(event, "error", shortened(failure, LONGEST_FAILURE), null, arguments),
            event.getInstant());
      }
    }
  }

  private static LogEvent event(
      ILoggingEvent event,
      String level,
      String message,
      @Nullable String error,
      Object @Nullable [] arguments) {
    return new LogEvent(level, event.getLoggerName(), message, error, transaction(arguments));
  }

  private static @Nullable String transaction(Object @Nullable [] arguments) {
    String[] found = {null};
    for (int i = 0; arguments != null && i < arguments.length; i++) {
      if (arguments[i] instanceof LogFields fields) {
        fields.forEach(
            (name, value) -> {
              if (name.equals("txn")) {
                found[0] = shortened(value.toString());
              }
            });
      }
    }
    return found[0];
  }

  /// Leaves out exceptions that only wrap another one.
  private static @Nullable String error(@Nullable IThrowableProxy thrown) {
    if (thrown == null) {
      return null;
    }
    StringBuilder text = new StringBuilder();
    for (IThrowableProxy one = thrown;
        one != null && text.length() < LONGEST;
        one = one.getCause()) {
      IThrowableProxy cause = one.getCause();
      if (cause == null || !inWords(cause).equals(one.getMessage())) {
        text.append(text.isEmpty() ? "" : "; cause: ").append(inWords(one));
      }
    }
    return shortened(text.toString());
  }

  /// As [Throwable#toString] does it.
  private static String inWords(IThrowableProxy thrown) {
    String message = thrown.getMessage();
    return message == null ? thrown.getClassName() : thrown.getClassName() + ": " + message;
  }

  private static String shortened(String text) {
    return shortened(text, LONGEST);
  }

  private static String shortened(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most - 1) + "…";
  }

  private synchronized void note(Map<LogEvent, Seen> all, LogEvent event, Instant time) {
    Seen before = all.remove(event);
    all.put(event, new Seen(event, time, before == null ? 1 : before.count() + 1));
    if (all.size() > MOST) {
      all.remove(all.keySet().iterator().next());
    }
  }

  /// All that are remembered, the latest last.
  synchronized List<Seen> all() {
    return Stream.concat(warnings.values().stream(), failures.values().stream())
        .sorted(Comparator.comparing(Seen::time))
        .toList();
  }
}
