package org.martlet.ringbuilder.cli;

import com.google.errorprone.annotations.FormatMethod;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.martlet.common.json.Json;
import picocli.CommandLine;
import tools.jackson.databind.node.ObjectNode;

/// The output of a command: lines for people as they come, or one JSON value at the end for
/// programs.
///
/// Commands produce both, and the report prints one of them. The JSON also has warnings and the
/// next steps.
final class Report {
  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean forPrograms;
  private final Paint paint;
  private final ProgressBar progress;
  private final ObjectNode object = Json.MAPPER.createObjectNode();
  private final List<String> warnings = new ArrayList<>();
  private @Nullable Object answer;
  private @Nullable String next;

  Report(CommandLine command, boolean forPrograms) {
    this.out = command.getOut();
    this.err = command.getErr();
    this.forPrograms = forPrograms;
    this.paint = Paint.of(command);
    this.progress = new ProgressBar(err, paint.on() && !forPrograms);
  }

  /// Colours, if a person reads the output.
  Paint paint() {
    return paint;
  }

  /// The progress of the command, for people who wait.
  ProgressBar progress() {
    return progress;
  }

  @FormatMethod
  void line(String format, Object... values) {
    text(String.format(Locale.ROOT, format, values));
  }

  /// An unchanged line, for people only.
  void text(String line) {
    progress.clear();
    if (!forPrograms) {
      out.println(line);
    }
  }

  /// A line on standard output that makes the exit code 1.
  void note(String line) {
    text(paint.yellow(line));
    if (!line.isBlank() && !line.startsWith("-")) {
      warnings.add(line.strip());
    }
  }

  /// A line on standard error.
  void warn(String line) {
    progress.clear();
    warnings.add(line);
    if (!forPrograms) {
      err.println(paint.yellow("WARNING: " + line));
      err.flush();
    }
  }

  /// The next step after this command, in plain words.
  @FormatMethod
  void next(String format, Object... values) {
    next = String.format(Locale.ROOT, format, values);
  }

  boolean warned() {
    return !warnings.isEmpty();
  }

  /// Asks a question, which is not part of the JSON.
  @FormatMethod
  void ask(String format, Object... values) {
    progress.clear();
    PrintWriter to = forPrograms ? err : out;
    to.print(String.format(Locale.ROOT, format, values));
    to.flush();
  }

  /// Adds a field to the JSON object; warnings and next steps are added at the end.
  void put(String name, Object value) {
    object.putPOJO(name, value);
  }

  /// Adds a field for each component.
  void putAll(Record fields) {
    object.setAll(Json.MAPPER.<ObjectNode>valueToTree(fields));
  }

  /// Another JSON value instead of the object.
  void answer(Object value) {
    answer = value;
  }

  void finish() {
    progress.clear();
    if (!forPrograms) {
      if (next != null) {
        out.println(paint.cyan("Next: ") + next);
      }
      return;
    }
    put("warnings", warnings);
    if (next != null) {
      put("next", next);
    }
    out.println(Json.indented(answer == null ? object : answer));
  }
}
