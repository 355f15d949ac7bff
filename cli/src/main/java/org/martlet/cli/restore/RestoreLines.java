package org.martlet.cli.restore;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.jobs.restore.Restore;
import org.martlet.jobs.restore.RestoreOrder;
import org.martlet.jobs.restore.RestoreStep;
import org.martlet.jobs.restore.RestoreTally;

/// Restores and their steps, for people.
final class RestoreLines {
  private RestoreLines() {}

  /// Parts of a second decide which version is meant.
  static String of(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).equals(time) ? Words.date(time) : time.toString();
  }

  static String of(RestoreStep step) {
    return Sheet.shown(
        "%-10s %s%s"
            .formatted(
                step.outcome().word(),
                step.name(),
                step.reason().isEmpty() ? "" : ": " + step.reason()));
  }

  static String of(Restore restore) {
    RestoreOrder order = restore.order();
    return Sheet.shown(
            "Restore %d, %s%s, begun %s%s"
                .formatted(
                    restore.number(),
                    order
                        .undoes()
                        .map(number -> "the undo of " + number)
                        .orElse("to " + of(order.to())),
                    order.prefix().isEmpty() ? "" : ", prefix " + order.prefix(),
                    Words.date(restore.begun()),
                    order.user().isEmpty() ? "" : " by " + order.user()))
        + "\n  "
        + progress(restore);
  }

  static String progress(Restore restore) {
    return Sheet.shown(
        (restore.state().word() + ": " + of(restore.progress().tally()) + " " + restore.note())
            .strip());
  }

  static String of(RestoreTally tally) {
    String all =
        Stream.of(
                Map.entry("reverted", tally.reverted()),
                Map.entry("undeleted", tally.undeleted()),
                Map.entry("hidden", tally.hidden()),
                Map.entry("gone (the version was removed)", tally.gone()),
                Map.entry("changed since by clients", tally.changed()),
                Map.entry("failed", tally.failed()))
            .filter(kind -> kind.getValue() > 0)
            .map(kind -> Words.count(kind.getValue()) + " " + kind.getKey())
            .collect(Collectors.joining(", "));
    return "%s, of %s name%s."
        .formatted(
            all.isEmpty() ? "no change" : all,
            Words.count(tally.examined()),
            tally.examined() == 1 ? "" : "s");
  }
}
