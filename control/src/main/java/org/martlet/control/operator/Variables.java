package org.martlet.control.operator;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.config.TextFile;
import org.martlet.common.runtime.Failures;

/// Reads environment variables that may also end in `_FILE`, and then name a file with the value.
public final class Variables {
  private static final int MAX_FILE_BYTES = 64 << 10;

  private Variables() {}

  /// An empty variable counts as not set, as Compose passes it; an empty file is a mistake.
  public static Optional<String> value(Map<String, String> environment, String name) {
    String direct = environment.getOrDefault(name, "").strip();
    String file = environment.getOrDefault(name + "_FILE", "");
    if (file.isEmpty()) {
      return Optional.of(direct).filter(text -> !text.isEmpty());
    }
    if (!direct.isEmpty()) {
      throw new UserMistake(name + " and " + name + "_FILE are both set: remove one of them");
    }
    try {
      String text = TextFile.read(Path.of(file), MAX_FILE_BYTES).strip();
      if (text.isEmpty()) {
        throw new UserMistake(name + "_FILE names an empty file: " + file);
      }
      return Optional.of(text);
    } catch (IOException | InvalidPathException e) {
      // Not the value: it may be the secret itself, in the wrong variable.
      throw new UserMistake(name + "_FILE does not name a readable file: " + Failures.reason(e), e);
    }
  }
}
