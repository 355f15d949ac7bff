package org.martlet.cli.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.Rate;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.Words;
import org.martlet.control.status.JobSurvey.Line;

/// Jobs and services for people.
final class JobSheet {
  /// What people call the service that JSON and the API call [JobStatus#REPLICATION].
  static final String REPAIR = "repair";

  private JobSheet() {}

  /// A service's name, or a sentence that begins with one, for people.
  static String worded(String text) {
    return text.replaceFirst("^" + JobStatus.REPLICATION + "(?= |$)", REPAIR);
  }

  static String of(List<Line> lines) {
    Sheet sheet = new Sheet();
    addTo(sheet.section("Jobs and services"), lines);
    return sheet.section("To steer one: martlet jobs pause|resume|rate NAME").toString();
  }

  /// A table, and below it what does not fit into its cells.
  static void addTo(Sheet sheet, List<Line> lines) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("name", "state", "servers", "done", "left", "errors", "limit a second"));
    lines.forEach(line -> rows.add(cells(line)));
    sheet.table(rows);
    for (Line line : lines) {
      JobStatus job = line.job();
      if (job.state() == JobStatus.State.PAUSED) {
        sheet.line(worded(job.name()) + " is paused " + job.controls().pause().text());
      } else if (!job.note().isEmpty()) {
        sheet.line(worded(job.name()) + ": " + worded(job.note()));
      }
    }
  }

  private static List<String> cells(Line line) {
    JobStatus job = line.job();
    JobStatus.Figures made = job.progress();
    boolean isBytes = made.unit().equals(JobStatus.Figures.BYTES);
    long left = Objects.requireNonNullElse(made.left(), -1L);
    Long seconds = made.secondsLeft();
    return List.of(
        worded(job.name()),
        job.state().word(),
        line.servers().isEmpty() ? "-" : Words.count(line.servers().size()),
        isBytes
            ? Words.size(made.done())
            : Words.count(made.done(), made.unit().replaceFirst("s$", ""), made.unit()),
        (isBytes ? Words.size(left) : Words.count(left))
            + (seconds == null ? "" : ", " + Words.duration(seconds)),
        Words.count(made.errors()),
        limits(job.rate()));
  }

  private static String limits(Rate rate) {
    String text =
        Stream.of(
                limit(rate.bytesPerSecond()).map(Words::size),
                limit(rate.objectsPerSecond()).map(most -> Words.count(most, "object", "objects")),
                limit(rate.requestsPerSecond())
                    .map(most -> Words.count(most, "request", "requests")))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", "));
    return text.isEmpty() ? "-" : text;
  }

  private static Optional<Long> limit(@Nullable Long most) {
    return Optional.ofNullable(most).filter(number -> number > 0);
  }
}
