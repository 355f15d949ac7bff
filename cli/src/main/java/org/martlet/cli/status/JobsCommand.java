package org.martlet.cli.status;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.options.Numbers;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.Rate;
import org.martlet.common.json.Json;
import org.martlet.common.model.ByteSize;
import org.martlet.control.jobs.Steering;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.JobSurvey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet jobs`.
@Command(
    name = "jobs",
    mixinStandardHelpOptions = true,
    description = {
      "List all jobs and services with their progress; pause or resume one, or set its rate.",
      "A pause lasts across restarts, and so does the rate of a job. A service keeps its rate until its server restarts."
    },
    footer = {
      "",
      "Exit code: 0 done; 1 refused, or a server did not respond, so the list or the change is incomplete; 2 the command line is"
          + " wrong, or no server answers."
    })
public final class JobsCommand extends ReportCommand {
  private enum Verb {
    LIST,
    PAUSE,
    RESUME,
    RATE
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "list|pause|resume|rate",
      description = "Default: list. resume also starts a failed job again.")
  private Verb verb = Verb.LIST;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "The job or service, as the list names it.")
  private String name = "";

  @Option(
      names = "--bytes-per-second",
      paramLabel = "SIZE",
      description = "With rate: the most bytes per second, such as 64MiB; 0 removes the limit.")
  private @Nullable String bytes;

  @Option(
      names = "--objects-per-second",
      converter = Numbers.Count.class,
      paramLabel = "N",
      description = "With rate, for a job: the most objects per second; 0 removes the limit.")
  private @Nullable Long objects;

  @Option(
      names = "--requests-per-second",
      converter = Numbers.Count.class,
      paramLabel = "N",
      description = "With rate, for repair: the most requests per second; 0 removes the limit.")
  private @Nullable Long requests;

  @Option(names = "--json", description = "Print the list as JSON (docs/run/jobs.md).")
  private boolean json;

  @Override
  int run(ClusterSource cluster, PrintWriter out, PrintWriter err) {
    Optional<Steering> steering = steering();

    if (steering.isEmpty()) {
      JobSurvey.Listing listing = cluster.jobs();
      out.print(json ? Json.indented(listing) + "\n" : JobSheet.of(listing.jobs()));
      out.flush();
      listing.missing().forEach(what -> err.println("martlet: missing: " + Sheet.shown(what)));
      return listing.missing().isEmpty() ? WELL : UNWELL;
    }
    try {
      out.println(Sheet.shown(JobSheet.worded(cluster.steer(steering.get()))));
      return WELL;
    } catch (IllegalArgumentException | IOException e) {
      err.println("martlet: " + Sheet.shown(String.valueOf(e.getMessage())));
      return UNWELL;
    }
  }

  private Optional<Steering> steering() {
    if (verb == Verb.LIST && !name.isEmpty()) {
      throw new UserMistake("list takes no name");
    }
    Steering.Act act = verb == Verb.LIST ? null : Steering.Act.valueOf(verb.name());
    String known = name.equals(JobSheet.REPAIR) ? JobStatus.REPLICATION : name;
    try {
      Long size = bytes == null ? null : Long.valueOf(ByteSize.parse(bytes).bytes());
      Rate rate = new Rate(size, objects, requests);
      if (act == null && !rate.equals(Rate.NONE)) {
        throw new UserMistake("a rate needs 'martlet jobs rate NAME'");
      }
      if (act != null && json) {
        throw new UserMistake("--json is for the list");
      }
      return Optional.ofNullable(act).map(given -> new Steering(given, known, rate));
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }
}
