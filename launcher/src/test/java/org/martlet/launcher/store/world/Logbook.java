package org.martlet.launcher.store.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import com.google.common.collect.ImmutableList;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.martlet.control.log.Logging;
import org.martlet.control.log.ProcessLog;
import org.slf4j.LoggerFactory;

/// The last lines that the machines have logged, among the steps. `-Dstore.log=LEVEL` prints all.
public final class Logbook extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private static final int KEPT = 25;
  private static final String SHOWN = System.getProperty("store.log");

  /// A server error without a reason, parts that only the second witness has saved, or a bug.
  private static final Pattern DEFECT =
      Pattern.compile(
          "the handler gave no reason|contradicts the ledger|AssertionError"
              + "|(NullPointer|OutOfBounds|ClassCast|ConcurrentModification|ReferenceCount)Exception");

  /// Loggers belong to the JVM.
  static final ProcessLog PROCESS = ProcessLog.quiet();

  private final Deque<String> lines = new ArrayDeque<>();
  private Optional<String> defect = Optional.empty();

  private long count;

  Logbook() {
    listen();
  }

  /// Call it again after a command, which resets the loggers.
  public void listen() {
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    for (var other : ImmutableList.copyOf(root.iteratorForAppenders())) {
      if (!(other instanceof Logbook)) {
        root.detachAppender(other);
      }
    }
    root.addAppender(this);
    ((Logger) LoggerFactory.getLogger("org.martlet")).setLevel(Level.toLevel(SHOWN, Level.WARN));
    ((Logger) LoggerFactory.getLogger("martlet.proxy.failure")).setLevel(Level.INFO);
    setContext(root.getLoggerContext());
    start();
  }

  @Override
  protected void append(ILoggingEvent event) {
    String line = "  " + event.getLevel() + " " + event.getFormattedMessage();
    if (event.getThrowableProxy() != null) {
      line +=
          " "
              + ThrowableProxyUtil.asString(event.getThrowableProxy())
                  .lines()
                  .limit(6)
                  .collect(Collectors.joining(" "));
    }
    if (DEFECT.matcher(line).find()) {
      defect = Optional.of(line);
    }
    keep(line);
  }

  /// A line of the test itself.
  public synchronized void note(String line) {
    count++;
    keep(line);
  }

  private synchronized void keep(String line) {
    if (SHOWN != null) {
      System.out.println(LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MILLIS) + " " + line);
    }
    lines.add(line.substring(0, Math.min(line.length(), 700)));
    if (lines.size() > KEPT) {
      lines.removeFirst();
    }
  }

  public synchronized Optional<String> defect() {
    return defect;
  }

  public synchronized String last() {
    return String.join("\n", lines);
  }

  @Override
  public void close() {
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).detachAppender(this);
    Logging.quiet();
  }

  public synchronized long count() {
    return count;
  }
}
