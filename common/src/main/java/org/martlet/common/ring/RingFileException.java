package org.martlet.common.ring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// A ring file that cannot be used. The message names the file and the problem.
public final class RingFileException extends IOException {
  private static final long serialVersionUID = 1;

  public RingFileException(Path file, String fault) {
    super(file + ": " + fault);
  }

  private RingFileException(String message) {
    super(message);
  }

  /// Combines several exceptions into one, with a line for each.
  public static RingFileException all(List<RingFileException> several) {
    RingFileException all =
        new RingFileException(
            several.stream().map(Throwable::getMessage).collect(Collectors.joining("\n")));
    several.forEach(all::addSuppressed);
    return all;
  }

  /// Returns this problem with a sentence that tells the operator what to do.
  RingFileException withAdvice(String advice) {
    RingFileException advised = new RingFileException(getMessage() + ". " + advice);
    advised.initCause(this);
    return advised;
  }

  RingFileException(Path file, String fault, Throwable cause) {
    super(file + ": " + fault, cause);
  }
}
