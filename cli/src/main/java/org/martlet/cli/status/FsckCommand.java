package org.martlet.cli.status;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.ClusterFile;
import org.martlet.cli.options.GivenBucket;
import org.martlet.common.fsck.FsckFinding;
import org.martlet.common.fsck.FsckOrder;
import org.martlet.common.fsck.FsckReport;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.job.JobStatus;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.control.cluster.Platform;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.operator.Pause;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.operator.Words;
import org.martlet.control.status.JobSurvey;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet fsck`.
@Command(
    name = "fsck",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Check that every listed object can be read, and that every stored object is listed.",
      "The check is a job that runs while clients are served, and continues if you end this command."
    },
    footer = {
      "",
      "Exit code: 0 no damage; 1 damage; 2 the check is incomplete, or the command line is wrong."
    })
public final class FsckCommand extends ClusterCommand {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration LINE = Duration.ofSeconds(10);
  private static final ExponentialBackoff LOOKS =
      new ExponentialBackoff(Duration.ofMillis(50), Duration.ofSeconds(2), 1.2);

  @Parameters(
      paramLabel = GivenBucket.LABEL,
      arity = "0..1",
      description = "Check only this bucket: ACCOUNT/BUCKET, or a bucket of the account main.")
  private @Nullable String bucket;

  @Option(names = "--bytes", description = "Also read and verify every replica and fragment.")
  private boolean bytes;

  @Option(
      names = "--repair",
      description =
          "Correct listings that lack an object or still show a deleted one. Removes no data.")
  private boolean repair;

  @Option(
      names = "--reopen",
      description = "First open the bucket, if it is closed because its settings are lost.")
  private boolean reopen;

  @Option(
      names = "--give-up",
      paramLabel = "NAME",
      description = {
        "Before the check, permanently delete an object that the last check has found lost. NAME is one of the cluster's internal objects, or a hash. Can be repeated."
      })
  private List<String> givenUp = List.of();

  @Option(
      names = "--last",
      description = "Show the last or the running check, and do not start a new one.")
  private boolean last;

  @Option(names = "--json", description = "Print the report as JSON.")
  private boolean json;

  @Mixin private ClusterFile cluster = new ClusterFile();
  private final Platform platform;

  public FsckCommand(Platform platform) {
    this.platform = platform;
  }

  @Override
  int run(PrintWriter out, PrintWriter err) {
    FsckOrder order = order();
    try (StorageNodes nodes =
        new StorageNodes(ServerFiles.cluster(cluster.path(), platform), PATIENCE)) {
      JobSurvey servers = JobSurvey.take(nodes);
      for (String name : givenUp) {
        servers.fsck("POST", order.query() + "&give-up=" + PercentCoding.encode(name));
      }
      FsckReport report =
          last
              ? servers.fsck("GET", order.query())
              : awaitEnd(servers, servers.fsck("POST", order.query() + "&reopen=" + reopen), err);
      out.println(json ? Json.indented(report) : inWords(report));
      if (report.results().damaged() > 0) {
        return UNWELL;
      }
      return isComplete(report) ? WELL : NO_ANSWER;
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new UserMistake(
          e.getMessage() + ". A check that has begun goes on: see --last, and martlet status", e);
    }
  }

  private FsckOrder order() {
    if (last && (bytes || repair || reopen)) {
      throw new UserMistake("--last begins no check, so it takes no --bytes, --repair or --reopen");
    }
    if (!givenUp.isEmpty() && (last || bucket != null)) {
      throw new UserMistake("--give-up checks the whole cluster, so it takes no BUCKET or --last");
    }
    if (bucket == null) {
      if (reopen) {
        throw new UserMistake("--reopen needs a BUCKET; martlet fsck names those that are closed");
      }
      return new FsckOrder("", "", bytes, repair);
    }
    GivenBucket name = GivenBucket.parse(bucket);
    return new FsckOrder(
        name.account().orElse(GivenBucket.FIRST_ACCOUNT), name.bucket(), bytes, repair);
  }

  private static FsckReport awaitEnd(JobSurvey servers, FsckReport begun, PrintWriter progress)
      throws IOException {
    FsckReport report = begun;
    Duration silence = Duration.ZERO;
    for (int look = 0; !report.hasEnded() && report.state() != JobStatus.State.PAUSED; look++) {
      Pause.of(LOOKS.pause(look));
      report = servers.fsck("GET", begun.order().query());
      if (report.begun() != begun.begun()) {
        throw new UserMistake("another check has taken the place of this one");
      }
      silence = silence.plus(LOOKS.pause(look));
      if (silence.compareTo(LINE) >= 0) {
        silence = Duration.ZERO;
        progress.println(
            Sheet.shown(
                figures(report.results())
                    + " It is "
                    + report.state().word()
                    + ": "
                    + report.note()));
        progress.flush();
      }
    }
    return report;
  }

  private static boolean isComplete(FsckReport report) {
    return report.hasEnded() && !report.results().counts().containsKey(FsckFinding.Kind.UNCHECKED);
  }

  private static String figures(FsckReport.Results results) {
    return "Checked %s records, %s rows and %s fragments%s."
        .formatted(
            Words.count(results.records()),
            Words.count(results.rows()),
            Words.count(results.fragments()),
            results.bytes() == 0 ? "" : ", and read " + Words.size(results.bytes()));
  }

  private static String inWords(FsckReport report) {
    FsckReport.Results results = report.results();
    List<String> lines = new ArrayList<>();
    new TreeMap<>(results.counts())
        .forEach(
            (kind, count) -> {
              List<String> named =
                  results.findings().stream()
                      .filter(one -> one.kind() == kind)
                      .map(FsckFinding::inWords)
                      .sorted()
                      .toList();
              named.forEach(line -> lines.add(kind.word() + ": " + line));
              if (count > named.size()) {
                lines.add(kind.word() + ": and " + Words.count(count - named.size()) + " more");
              }
            });
    if (!results.silent().isEmpty()) {
      lines.add("These devices did not answer: " + String.join(", ", results.silent()));
    }
    lines.add(
        figures(results)
            + " The check began at "
            + Words.date(Instant.ofEpochMilli(report.begun()))
            + ".");
    if (!report.hasEnded()) {
      lines.add("It is " + report.state().word() + ": " + report.note());
    }
    if (results.damaged() > 0) {
      lines.add(
          "Damage: "
              + Words.count(results.damaged())
              + ". Store lost versions again, or delete them: with --give-up, if no client can. --repair mends rows, and --reopen opens a closed bucket.");
    } else {
      lines.add(isComplete(report) ? "No damage." : "No damage so far, but not all is checked.");
    }
    return lines.stream().map(Sheet::shown).collect(Collectors.joining("\n"));
  }
}
