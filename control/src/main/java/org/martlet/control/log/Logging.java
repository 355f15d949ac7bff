package org.martlet.control.log;

import java.nio.file.Path;
import java.util.Optional;

/// The log before a configuration is read, and for commands without one.
public final class Logging {
  private Logging() {}

  /// Only warnings and errors, on standard error: for commands that print an answer.
  public static ProcessLog quiet() {
    return ProcessLog.quiet();
  }

  /// For a server in the foreground, until its configuration is read.
  public static void toStandardOutput() {
    ProcessLog.start(LogConfig.DEFAULT, Optional.empty()).close();
  }

  /// For `up`, because its standard output belongs to the user.
  public static void toFile(Path file) {
    ProcessLog.start(LogConfig.DEFAULT, Optional.of(file)).close();
  }

  /// Writes the remaining lines in the queue. Call this before the process ends.
  public static void stop() {
    ProcessLog.stop();
  }
}
