package org.martlet.cli.user;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.martlet.common.config.TextFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;

/// Reads a text file that a command line names: also a pipe, or `-` for standard input.
///
/// - Errors: a [UserMistake].
public final class GivenFile {
  private static final int MAX_BYTES = 4 << 20;

  private GivenFile() {}

  /// @param what the file in messages
  public static String text(String file, String what) {
    return text(file, what, MAX_BYTES);
  }

  public static String text(String file, String what, int maxBytes) {
    try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
      return TextFile.read(in, maxBytes);
    } catch (IOException e) {
      throw new UserMistake(what + ": " + Failures.reason(e), e);
    }
  }

  /// The content without the blank lines and spaces around it.
  static String line(String option, String file) {
    return text(file, option + " " + file).strip();
  }

  /// The file in messages.
  public static String name(String file) {
    return file.equals("-") ? "standard input" : file;
  }
}
