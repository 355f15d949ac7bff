package org.martlet.cli.move;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import tools.jackson.databind.JsonNode;

/// What a proxy tells of a job that rewrites stored objects.
public record JobReport(Kind kind, JsonNode fields) {
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final int LOOKS_PER_LINE = 20;

  /// The words for a kind of job.
  ///
  /// @param rewritten the name of the field for what it has rewritten
  /// @param none is shown if there is no job
  public record Kind(String title, String doing, String rewritten, String none) {
    public JobReport ask(UserApi proxy, String method, String target, String body)
        throws UserApi.Refused {
      return new JobReport(this, proxy.json(proxy.ask(method, target, body)));
    }
  }

  /// Prints the progress while the job runs. The job waits for storage servers, and so does this.
  public JobReport awaitEnd(UserApi proxy, String target, PrintWriter out) throws UserApi.Refused {
    JobReport job = this;
    for (int look = 1; job.is("running"); look++) {
      if (look % LOOKS_PER_LINE == 0) {
        out.println(job.summary());
        out.flush();
      }
      Pause.of(LOOK);
      try {
        job = kind.ask(proxy, "GET", target, "");
      } catch (UserApi.Refused e) {
        if (e.status() != 503) {
          throw e;
        }
      }
    }
    return job;
  }

  public boolean is(String state) {
    return text("state").equals(state);
  }

  public long failed() {
    return fields.path("failed").asLong(0);
  }

  String text(String name) {
    return fields.path(name).asString("");
  }

  public Sheet addTo(Sheet sheet) {
    sheet.section(kind.title);
    if (is("none")) {
      return sheet.line(kind.none);
    }
    if (is("unknown")) {
      return sheet.line("unknown: " + text("waiting"));
    }
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put("scope", text("scope"));
    rows.put("state", step());
    rows.put(pass() == 0 ? "counted" : "done", amount("done"));
    if (pass() > 0 && !is("done")) {
      rows.put("left", left());
    }
    // A stop or a kill loses the count of the last seconds.
    rows.put("rewritten", "at least " + amount(kind.rewritten));
    rows.put("failed", Words.count(failed()));
    sheet.rows(rows);
    fields.path("failures").forEach(failure -> sheet.line(failure.asString("")));
    return sheet;
  }

  /// The progress in one line.
  String summary() {
    return Sheet.shown(
        step() + "; done " + amount("done") + (pass() == 0 ? "" : "; left " + left()));
  }

  private int pass() {
    return fields.path("pass").asInt(0);
  }

  private String step() {
    if (!is("running")) {
      return is("done") && failed() > 0 ? "incomplete" : text("state");
    }
    if (!text("waiting").isEmpty()) {
      return "waiting: " + text("waiting");
    }
    return switch (pass()) {
      case 0 -> "counting";
      case 1 -> kind.doing;
      default -> "checking, pass " + pass();
    };
  }

  private String left() {
    JsonNode seconds = fields.path("seconds_left");
    return amount("left") + (seconds.isNumber() ? ", ETA " + Words.duration(seconds.asLong()) : "");
  }

  private String amount(String name) {
    long objects = fields.path(name).path("objects").asLong(0);
    return Words.count(objects)
        + (objects == 1 ? " object, " : " objects, ")
        + Words.size(fields.path(name).path("bytes").asLong(0));
  }
}
