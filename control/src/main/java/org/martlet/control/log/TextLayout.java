package org.martlet.control.log;

import ch.qos.logback.classic.pattern.TargetLengthBasedClassNameAbbreviator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.Locale;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.common.runtime.LogFields;
import org.martlet.common.runtime.SecondText;

/// Writes an event as a line for people: time, level, thread, logger, message; further lines of a
/// message and stack traces are indented.
///
/// - Threads: any.
final class TextLayout extends LayoutBase<ILoggingEvent> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final int LOGGER_LENGTH = 24;

  /// The names of loggers that are not classes are not abbreviated, because people search for them.
  private static final String WHOLE = "martlet.";

  private static final int LEVEL_LENGTH = 5;

  /// Enough for time, level, thread and logger.
  private static final int USUAL_HEAD = 96;

  private final SecondText seconds = SecondText.of(TIME);
  private final TargetLengthBasedClassNameAbbreviator loggers =
      new TargetLengthBasedClassNameAbbreviator(LOGGER_LENGTH);

  @Override
  public String doLayout(ILoggingEvent event) {
    String message = message(event);
    StringBuilder line = new StringBuilder(USUAL_HEAD + message.length());
    Instant time = event.getInstant();
    line.append(seconds.at(time))
        .append(Integer.toString(1000 + time.get(ChronoField.MILLI_OF_SECOND)), 1, 4);
    line.append('Z');
    String level = event.getLevel().toString();
    line.append(' ')
        .append(level)
        .append(" ".repeat(Math.max(1, LEVEL_LENGTH + 1 - level.length())));
    line.append('[').append(event.getThreadName()).append("] ");
    String logger = event.getLoggerName();
    line.append(logger.startsWith(WHOLE) ? logger : loggers.abbreviate(logger)).append(' ');
    appendIndented(line, message);
    line.append('\n');
    if (event.getThrowableProxy() != null) {
      line.append("  ");
      appendIndented(line, ThrowableProxyUtil.asString(event.getThrowableProxy()).stripTrailing());
      line.append('\n');
    }
    return line.toString();
  }

  /// The line of a request is the whole message, which the formatter would only copy twice.
  private static String message(ILoggingEvent event) {
    Object[] arguments = event.getArgumentArray();
    return "{}".equals(event.getMessage())
            && arguments != null
            && arguments.length == 1
            && arguments[0] instanceof LogFields request
        ? request.toString()
        : DirectoryLink.resolvedIn(String.valueOf(event.getFormattedMessage()));
  }

  /// Shows characters that are not printable as `\xNN`. Only our own lines begin at the margin.
  static void appendIndented(StringBuilder line, String text) {
    int end = text.endsWith("\n") ? text.length() - 1 : text.length();
    int plain = 0;
    while (plain < end && !isControl(text.charAt(plain))) {
      plain++;
    }
    line.append(text.substring(0, plain)); // a range would be copied char by char
    for (int i = plain; i < end; i++) {
      char c = text.charAt(i);
      if (c == '\n') {
        line.append("\n  ");
      } else if (c == '\t' || !isControl(c)) {
        line.append(c);
      } else if (c != '\r' || i + 1 == end || text.charAt(i + 1) != '\n') {
        line.append(String.format(Locale.ROOT, "\\x%02x", (int) c));
      }
    }
  }

  /// Includes characters that only some programs treat as the end of a line, or as a command for a
  /// terminal.
  private static boolean isControl(char c) {
    return c < ' ' || c == 0x7f || (c >= 0x80 && c < 0xa0) || c == '\u2028' || c == '\u2029';
  }
}
