package org.martlet.launcher.serve;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.config.TextFile;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file that `MINIO_CONFIG_ENV_FILE` names: lines of `NAME=VALUE`, which win over the process's
/// variables. As at MinIO, a comment has a line of its own. No message has a value.
final class MinioEnvFile {
  static final String VARIABLE = "MINIO_CONFIG_ENV_FILE";

  private static final Logger LOG = LoggerFactory.getLogger(MinioEnvFile.class);
  private static final int MAX_BYTES = 256 << 10;
  private static final String FILE = "_FILE";
  private static final Pattern LINE =
      Pattern.compile("(?:export\\s+)?([A-Za-z_][\\w.-]*)\\s*=\\s*(.*)", Pattern.DOTALL);

  private static final Pattern OF_FIRST_USER =
      Pattern.compile("MARTLET_(ACCESS_KEY|SECRET_KEY|USER|BUCKETS)(_FILE)?");

  private MinioEnvFile() {}

  /// Empty if no file is named, or it is missing, which MinIO accepts.
  ///
  /// @throws UserMistake if it cannot be read or understood
  static Map<String, String> read(Map<String, String> environment) {
    String file = environment.getOrDefault(VARIABLE, "");
    try {
      return file.isEmpty() ? Map.of() : parse(TextFile.read(Path.of(file), MAX_BYTES), file);
    } catch (NoSuchFileException e) {
      LOG.warn("{} names {}, which does not exist", VARIABLE, file);
      return Map.of();
    } catch (IOException | InvalidPathException e) {
      throw new UserMistake(
          "%s names %s, which cannot be read: %s".formatted(VARIABLE, file, Failures.reason(e)), e);
    }
  }

  static Map<String, String> parse(String text, String file) {
    Map<String, String> variables = new HashMap<>();
    List<String> lines = text.lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
        continue;
      }
      String place = file + ", line " + (i + 1);
      Matcher parts = LINE.matcher(lines.get(i));
      if (!parts.matches()) {
        throw new UserMistake(place + ": write NAME=VALUE, or begin a comment with #");
      }
      String name = parts.group(1);
      if (name.startsWith("MARTLET_") && !OF_FIRST_USER.matcher(name).matches()) {
        throw new UserMistake(place + ": " + name + " counts only as a variable of the process");
      }
      variables.put(name, unquoted(parts.group(2), place));
    }
    return variables;
  }

  private static String unquoted(String value, String place) {
    if (!value.startsWith("\"") && !value.startsWith("'")) {
      return value;
    }
    if (value.length() < 2 || value.charAt(value.length() - 1) != value.charAt(0)) {
      throw new UserMistake(
          place + ": the line must end with the closing quote; give a comment a line of its own");
    }
    return value.substring(1, value.length() - 1);
  }

  /// A name of the file also replaces the same with or without `_FILE`.
  static Map<String, String> over(Map<String, String> environment, Map<String, String> ofFile) {
    Map<String, String> all = new HashMap<>(environment);
    for (String name : ofFile.keySet()) {
      all.remove(name.endsWith(FILE) ? name.substring(0, name.lastIndexOf(FILE)) : name + FILE);
    }
    all.putAll(ofFile);
    all.remove(VARIABLE);
    return all;
  }
}
