package org.martlet.control.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.util.FileSize;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.UserMistake;
import org.slf4j.LoggerFactory;

/// The log of this process.
///
/// Lines are written by a thread of their own from a bounded queue ([LogQueue]). They are dropped
/// when it is full: event loops log, and a hung log disk must not stop them.
///
/// - Threads: any.
public final class ProcessLog implements AutoCloseable {
  /// The name for the level of all loggers.
  public static final String ROOT = Logger.ROOT_LOGGER_NAME;

  /// The loggers with a line for each request to a storage server.
  public static final List<String> STORAGE_ACCESS =
      List.of("martlet.object.access", "martlet.container.access", "martlet.account.access");

  /// The loggers with lines about requests to a proxy.
  private static final List<String> PROXY_REQUESTS =
      List.of("martlet.proxy.access", "martlet.proxy.failure");

  private static final String MAX_FILE_SIZE = "64MB";
  private static final String TOTAL_SIZE = "256MB";
  private static final int FILES_KEPT = 7;
  private static final int TELL_SECONDS = 5;

  private static final String QUEUE = "queue";

  private final LoggerContext context;

  private final RepeatLimit repeats;
  private final RecentEvents recent;
  private final ScheduledExecutorService timer;
  private volatile LogConfig.StorageAccess storageAccess = LogConfig.DEFAULT.storageAccess();

  private ProcessLog(
      LoggerContext context,
      RepeatLimit repeats,
      RecentEvents recent,
      ScheduledExecutorService timer) {
    this.context = context;
    this.repeats = repeats;
    this.recent = recent;
    this.timer = timer;
  }

  /// Only warnings and errors, on standard error.
  public static ProcessLog quiet() {
    LoggerContext context = context();
    context.reset();
    context.getLogger(ROOT).setLevel(Level.WARN);
    ConsoleAppender<byte[]> console = new ConsoleAppender<>();
    console.setTarget("System.err");
    attach(context, console, encoder(context, LogConfig.Format.TEXT));
    return new ProcessLog(
        context,
        new RepeatLimit(LogConfig.Repeats.DEFAULT, System::nanoTime),
        new RecentEvents(),
        timer());
  }

  /// Logs according to the configuration from now on.
  ///
  /// @param byDefault the file for the lines if none is configured; if empty, standard output
  @SuppressWarnings("FutureReturnValueIgnored") // it does not fail
  public static ProcessLog start(LogConfig config, Optional<Path> byDefault) {
    LoggerContext context = context();
    context.reset();
    RepeatLimit repeats = new RepeatLimit(config.repeats(), System::nanoTime);
    repeats.setContext(context);
    repeats.start();
    context.addTurboFilter(repeats);
    OutputStreamAppender<byte[]> appender =
        config
            .file()
            .or(() -> byDefault)
            .map(file -> file(context, file))
            .orElseGet(ConsoleAppender::new);
    attach(context, appender, encoder(context, config.format()));
    RecentEvents recent = new RecentEvents();
    recent.setContext(context);
    recent.start();
    context.getLogger(ROOT).addAppender(recent);
    ScheduledExecutorService timer = timer();
    timer.scheduleWithFixedDelay(repeats::tell, TELL_SECONDS, TELL_SECONDS, TimeUnit.SECONDS);
    ProcessLog log = new ProcessLog(context, repeats, recent, timer);
    log.apply(config);
    return log;
  }

  /// Lets the lines so far come before what the caller prints on the same screen.
  public void flush() {
    if (context.getLogger(ROOT).getAppender(QUEUE) instanceof LogQueue queue) {
      queue.flush();
    }
  }

  /// Writes the remaining lines in the queue of any log; nothing is logged afterwards.
  public static void stop() {
    context().stop();
  }

  /// Applies levels and limits; format and file stay as they are.
  public synchronized void apply(LogConfig config) {
    repeats.set(config.repeats());
    context.getLoggerList().stream()
        .filter(logger -> !logger.getName().equals(ROOT))
        .forEach(logger -> logger.setLevel(null));
    context.getLogger(ROOT).setLevel(config.level().level());
    context.getLogger("io.netty").setLevel(Level.WARN);
    PROXY_REQUESTS.forEach(name -> context.getLogger(name).setLevel(Level.INFO));
    storageAccess = config.storageAccess();
    Level access = storageAccess == LogConfig.StorageAccess.NONE ? Level.OFF : Level.INFO;
    STORAGE_ACCESS.forEach(name -> context.getLogger(name).setLevel(access));
    config.levels().forEach((name, level) -> context.getLogger(name).setLevel(level.level()));
  }

  /// Leaves out the routine lines of a start, if they would go to the screen by default.
  ///
  /// @param heard the names of loggers that are exempt
  /// @param challenged the path at which the server asks itself for a challenge
  /// @return ends this
  public Runnable quietStart(LogConfig config, Set<String> heard, String challenged) {
    QuietStart filter = new QuietStart(heard, challenged);
    if (config.file().isEmpty()
        && config.format() == LogConfig.Format.TEXT
        && config.level() == LogLevel.INFO
        && config.levels().isEmpty()) {
      context.addTurboFilter(filter);
    }
    return () -> context.getTurboFilterList().remove(filter);
  }

  /// Whether storage servers log each request of a client.
  public boolean hasAllStorageRequests() {
    return storageAccess == LogConfig.StorageAccess.ALL;
  }

  /// Sets a logger's level until the configuration is read again.
  ///
  /// @param level empty for that of the logger above; the root keeps its own
  public synchronized void set(String name, Optional<LogLevel> level) {
    @Nullable Level given = level.map(LogLevel::level).orElse(null);
    if (given != null || !name.equals(ROOT)) {
      context.getLogger(name).setLevel(given);
    }
  }

  /// The present levels of all loggers with a level of their own.
  public synchronized SortedMap<String, LogLevel> levels() {
    SortedMap<String, LogLevel> levels = new TreeMap<>();
    for (Logger logger : context.getLoggerList()) {
      if (logger.getLevel() != null) {
        levels.put(logger.getName(), LogLevel.of(logger.getLevel()));
      }
    }
    return levels;
  }

  /// The latest warnings and errors, and requests that failed; the latest last.
  List<LogEvent.Seen> recent() {
    return recent.all();
  }

  /// Ends the regular work; lines are still written until [#stop].
  @Override
  public void close() {
    repeats.tell();
    timer.shutdownNow();
  }

  /// Its task only queues lines, so it needs no platform thread.
  private static ScheduledExecutorService timer() {
    return Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("log").factory());
  }

  /// While one thread starts SLF4J, it holds this lock, and all others would get a substitute.
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  private static LoggerContext context() {
    synchronized (LoggerFactory.class) {
      return (LoggerContext) LoggerFactory.getILoggerFactory();
    }
  }

  private static Encoder<ILoggingEvent> encoder(LoggerContext context, LogConfig.Format format) {
    return switch (format) {
      case JSON -> {
        JsonLines lines = new JsonLines();
        lines.setContext(context);
        lines.start();
        yield lines;
      }
      case TEXT -> {
        TextLayout layout = new TextLayout();
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> lines = new LayoutWrappingEncoder<>();
        lines.setContext(context);
        lines.setCharset(StandardCharsets.UTF_8);
        lines.setLayout(layout);
        lines.start();
        yield lines;
      }
    };
  }

  /// A new file each day and at a maximum size, with a limit for all files together.
  private static OutputStreamAppender<byte[]> file(LoggerContext context, Path path) {
    RollingFileAppender<byte[]> file = new RollingFileAppender<>();
    file.setContext(context);
    file.setName(path.toString());
    file.setFile(path.toString());
    file.setImmediateFlush(true);
    QuickRolling rolling = new QuickRolling();
    rolling.setContext(context);
    rolling.setParent(file);
    rolling.setFileNamePattern(rolled(path));
    rolling.setMaxFileSize(FileSize.valueOf(MAX_FILE_SIZE));
    rolling.setTotalSizeCap(FileSize.valueOf(TOTAL_SIZE));
    rolling.setMaxHistory(FILES_KEPT);
    rolling.start();
    file.setRollingPolicy(rolling);
    return file;
  }

  private static String rolled(Path path) {
    String name = path.getFileName().toString();
    String stem = name.endsWith(".log") ? name.substring(0, name.length() - 4) : name;
    return path.resolveSibling(stem + ".%d{yyyy-MM-dd}.%i.log.gz").toString();
  }

  private static void attach(
      LoggerContext context,
      OutputStreamAppender<byte[]> appender,
      Encoder<ILoggingEvent> encoder) {
    appender.setContext(context);
    appender.setEncoder(new LogQueue.Lines());
    appender.start();
    if (!appender.isStarted()) {
      throw new UserMistake("the log cannot be written to " + appender.getName());
    }
    LogQueue queue = new LogQueue(encoder, appender);
    queue.setName(QUEUE);
    queue.setContext(context);
    queue.start();
    context.getLogger(ROOT).addAppender(queue);
  }
}
