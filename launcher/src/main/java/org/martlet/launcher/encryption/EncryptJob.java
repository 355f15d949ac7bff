package org.martlet.launcher.encryption;

import java.util.LinkedHashMap;
import java.util.Map;
import org.martlet.launcher.terminal.Sheet;
import org.martlet.launcher.terminal.Words;
import org.martlet.launcher.user.UserApi;
import org.martlet.proxyserver.backfill.BackfillRequests;
import tools.jackson.databind.JsonNode;

/// What a proxy tells of the job that encrypts stored objects.
record EncryptJob(JsonNode fields) {
  static EncryptJob ask(UserApi proxy, String method, String body) throws UserApi.Refused {
    return new EncryptJob(proxy.json(proxy.ask(method, BackfillRequests.PATH, body)));
  }

  /// The state is `unknown` if the proxy cannot read the job.
  static EncryptJob ifKnown(UserApi proxy) {
    try {
      return ask(proxy, "GET", "");
    } catch (UserApi.Refused e) {
      return new EncryptJob(
          UserApi.object().put("state", "unknown").put("waiting", e.getMessage()));
    }
  }

  boolean is(String state) {
    return text("state").equals(state);
  }

  long failed() {
    return fields.path("failed").asLong(0);
  }

  private String text(String name) {
    return fields.path(name).asString("");
  }

  Sheet addTo(Sheet sheet) {
    sheet.section("Encryption of stored objects");
    if (is("none")) {
      return sheet.line("no job: 'martlet encryption encrypt --all' starts one");
    }
    if (is("unknown")) {
      return sheet.line("unknown: " + text("waiting"));
    }
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put("scope", text("scope"));
    rows.put(
        "state",
        is("running") ? step() : is("done") && failed() > 0 ? "incomplete" : text("state"));
    rows.put(pass() == 0 ? "counted" : "done", amount("done"));
    if (pass() > 0 && !is("done")) {
      rows.put("left", left());
    }
    // A stop or a kill loses the count of the last seconds.
    rows.put("rewritten", "at least " + amount("encrypted"));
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
    if (!text("waiting").isEmpty()) {
      return "waiting: " + text("waiting");
    }
    return switch (pass()) {
      case 0 -> "counting";
      case 1 -> "encrypting";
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
