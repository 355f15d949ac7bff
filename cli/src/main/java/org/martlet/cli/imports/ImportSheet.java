package org.martlet.cli.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.jobs.Progress.Amount;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Limits;
import org.martlet.jobs.imports.Purpose;
import org.martlet.jobs.imports.Tally;
import org.martlet.storageservice.copy.ContentCounts;

/// An import's status for people.
final class ImportSheet {
  private ImportSheet() {}

  static String line(ImportStatus status) {
    long problems = status.tally().problems();
    return Sheet.shown(
        state(status)
            + "; done "
            + amount(status.tally().seen())
            + "; left "
            + left(status)
            + (problems == 0 ? "" : "; " + count(problems, "problem")));
  }

  static String of(ImportStatus status) {
    Tally tally = status.tally();
    Map<String, String> rows = new LinkedHashMap<>();
    rows.put("state", state(status));
    rows.put("account", status.selection().account());
    List<String> buckets = status.selection().buckets();
    rows.put(
        "buckets", buckets.size() > 5 ? Words.count(buckets.size()) : String.join(", ", buckets));
    rows.put("done", amount(tally.seen()));
    if (!status.hasEnded()) {
      rows.put("left", left(status));
      rows.put(
          "proxies",
          status.proxies() + ", each with up to " + count(status.limits().transfers(), "transfer"));
    }
    rows.put("rate limit", rate(status.limits()));
    if (status.purpose().copies()) {
      ofCopy(tally, rows);
    } else if (status.purpose().verifies()) {
      ofVerification(tally.counts(), status.purpose(), rows);
    }
    rows.put("changed here", objects(tally.changedHere(), "left as clients made them"));
    rows.put("altered", objects(tally.altered(), "with something that cannot be kept here"));
    rows.put("conflicts", objects(tally.conflicts(), "changed here and at the source"));
    rows.put("unserved", objects(tally.unserved(), "listed at the source but not served there"));
    rows.put(
        "leftovers", objects(tally.leftovers(), "no longer listed at the source but still here"));
    rows.put("removed", objects(tally.removed(), "deleted at the source and now here"));
    rows.put("problems", Words.count(tally.problems()));
    Sheet sheet = new Sheet().section("Import from " + status.remote()).rows(rows);
    tally.findings().forEach(finding -> sheet.line(finding.inWords()));
    tally.notes().forEach(note -> sheet.line("note: " + note));
    return sheet.toString();
  }

  private static void ofCopy(Tally tally, Map<String, String> rows) {
    rows.put("new here", amount(tally.copied()));
    rows.put("repaired", objects(tally.counts().repaired(), "whose bytes were missing here"));
    rows.put(
        "unchecked",
        objects(
            tally.counts().unchecked(),
            "without a usable checksum at the source; see 'import verify --bytes'"));
  }

  private static void ofVerification(
      ContentCounts counts, Purpose purpose, Map<String, String> rows) {
    rows.put(
        "compared",
        "%s by HEAD, %s by presence, %s by bytes (%s)"
            .formatted(
                count(counts.heads(), "object"),
                count(counts.parts(), "part"),
                count(counts.bodies(), "object"),
                Words.size(counts.bytes())));
    rows.put(
        "not compared",
        (purpose == Purpose.VERIFY ? "any other bytes (see 'import verify --bytes'), " : "")
            + "dates, KMS keys, sizes of parts, objects that only clients here have written");
  }

  /// Empty for none.
  private static String objects(long number, String remark) {
    return number == 0 ? "" : count(number, "object") + ", " + remark;
  }

  private static String state(ImportStatus status) {
    return switch (status.state()) {
      case PAUSED -> "paused until 'martlet jobs resume import/" + status.remote() + "'";
      case WAITING -> "waiting: " + status.waiting();
      case FAILED -> "incomplete";
      case RUNNING, IDLE, DONE -> status.activity();
    };
  }

  private static String left(ImportStatus status) {
    Amount seen = status.tally().seen();
    return (status.counted() ? "" : "at least ")
        + amount(
            new Amount(
                Math.max(0, status.total().objects() - seen.objects()),
                Math.max(0, status.total().bytes() - seen.bytes())))
        + status.secondsLeft().map(seconds -> ", ETA " + Words.duration(seconds)).orElse("");
  }

  private static String rate(Limits limits) {
    StringJoiner both = new StringJoiner(" and ", "", " a second").setEmptyValue("");
    if (limits.bytesPerSecond() > 0) {
      both.add(Words.size(limits.bytesPerSecond()));
    }
    if (limits.objectsPerSecond() > 0) {
      both.add(count(limits.objectsPerSecond(), "object"));
    }
    return both.toString();
  }

  private static String amount(Amount amount) {
    return count(amount.objects(), "object") + ", " + Words.size(amount.bytes());
  }

  static String count(long number, String noun) {
    return Words.count(number) + " " + noun + (number == 1 ? "" : "s");
  }
}
