package org.martlet.cli.salvage;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.base.Stopwatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.martlet.common.json.Json;
import org.martlet.common.model.ObjectPath;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.objectserver.salvage.SalvagedVersion;

/// Writes a line of JSON for each version, and tells the operator what is lost.
final class Report implements AutoCloseable {
  private static final Duration PROGRESS = Duration.ofSeconds(10);

  /// What has become of a version.
  sealed interface Outcome {}

  record Written(String file, long size, Instant modified, Map<String, String> metadata)
      implements Outcome {}

  record Link(String symlink) implements Outcome {}

  record Problem(String problem) implements Outcome {}

  private record Line(
      String object, String version, boolean current, @JsonUnwrapped Outcome outcome) {}

  /// What `--json` prints.
  record Totals(long files, long bytes, long symlinks, long problems) {}

  private final Writer lines;
  private final PrintWriter err;
  private final Stopwatch silence = Stopwatch.createStarted();
  private long files;
  private long bytes;
  private long symlinks;
  private long problems;

  Report(Path file, PrintWriter err) throws IOException {
    this.lines = Files.newBufferedWriter(file);
    this.err = err;
  }

  void add(ObjectPath path, SalvagedVersion version, Outcome outcome) throws IOException {
    lines.write(
        Json.text(new Line(path.toString(), version.id().toString(), version.isCurrent(), outcome))
            + "\n");
    switch (outcome) {
      case Written written -> {
        files++;
        bytes += written.size;
      }
      case Link link -> symlinks++;
      case Problem problem -> {
        problems++;
        tell(
            "not written: "
                + path
                + (version.id().isNull() ? "" : ", version " + version.id())
                + ": "
                + problem.problem);
      }
    }
    if (silence.elapsed().compareTo(PROGRESS) > 0) {
      tell("so far: %s, %s".formatted(Words.count(files, "file", "files"), Words.size(bytes)));
    }
  }

  /// A problem that belongs to no known name.
  void add(String problem) throws IOException {
    problems++;
    lines.write(Json.text(new Problem(problem)) + "\n");
    tell(problem);
  }

  void tell(String text) {
    err.println(Sheet.shown(text));
    err.flush();
    silence.reset().start();
  }

  Totals totals() {
    return new Totals(files, bytes, symlinks, problems);
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
