package org.martlet.e2e.chaos;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds what the machines have logged about a request that failed.
final class LogLines {
  private static final int MOST = 12;
  private static final int MAX_CHARACTERS = 400;
  private static final Pattern WARNING = Pattern.compile("(\\S+Z) (WARN|ERROR) .*");

  private final Map<Integer, List<String>> logs = new TreeMap<>();

  /// @param files by the number of the machine
  LogLines(Map<Integer, Path> files) throws IOException {
    for (Map.Entry<Integer, Path> file : files.entrySet()) {
      String text = new String(Files.readAllBytes(file.getValue()), StandardCharsets.UTF_8);
      logs.put(file.getKey(), text.lines().toList());
    }
  }

  /// The lines with its transaction id, and then the warnings of its proxy's machine meanwhile.
  List<String> about(Failure failure) {
    String id = failure.transaction();
    Stream<String> own =
        logs.keySet().stream()
            .flatMap(machine -> lines(machine, line -> !id.isEmpty() && line.contains(id)));
    return Stream.concat(own, lines(failure.proxy(), line -> warnsDuring(line, failure)))
        .distinct()
        .limit(MOST)
        .toList();
  }

  private Stream<String> lines(int machine, Predicate<String> wanted) {
    return logs.getOrDefault(machine, List.of()).stream()
        .filter(wanted)
        .map(line -> "machine" + machine + ".log: " + Ascii.truncate(line, MAX_CHARACTERS, "…"));
  }

  private static boolean warnsDuring(String line, Failure failure) {
    Matcher warning = WARNING.matcher(line);
    if (!warning.matches()) {
      return false;
    }
    long time = Instant.parse(warning.group(1)).toEpochMilli();
    return failure.began() <= time && time <= failure.ended();
  }
}
