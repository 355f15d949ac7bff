package org.martlet.cli.imports;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.declare.SourcePlan;
import org.martlet.cli.terminal.Confirmation;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.jobs.imports.BucketPair;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Limits;
import org.martlet.jobs.imports.Selection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The commands that show the plan, carry it out, and open its buckets.
abstract class OpenCommand extends ImportSubcommand {
  @Mixin private SourcePlan.Options options = new SourcePlan.Options();

  @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
  private boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  /// @return the buckets; empty if none was opened
  final Optional<Selection> open(ImportApi api, boolean attach, PrintWriter out) throws Refused {
    SourcePlan plan = SourcePlan.read(api.proxy(), api.remote(), options);
    plan.show(out, err());
    out.flush();
    err().flush();
    if (dryRun) {
      return Optional.empty();
    }
    if (!yes) {
      Confirmation.ask();
    }
    plan.carryOut(out);
    if (plan.buckets().isEmpty()) {
      out.println("There is no bucket to import.");
      return Optional.empty();
    }
    api.open(
        plan.buckets().stream()
            .map(
                pair ->
                    new BucketPair(
                        pair.sourceAccount(), pair.sourceBucket(), pair.account(), pair.bucket()))
            .toList(),
        attach);
    return plan.buckets().stream()
        .map(pair -> new Selection(pair.account(), List.of(pair.bucket())))
        .reduce(Selection::and);
  }

  @Command(
      name = "run",
      mixinStandardHelpOptions = true,
      description = {
        "Show the plan, create users and buckets, and copy and check all objects.",
        "Repeat it to catch up. It never writes to the source, and overwrites nothing that a client has stored here. The cluster goes on copying if the command ends."
      },
      footer = {"", CODES})
  static final class RunCommand extends OpenCommand {
    @Mixin private LimitOptions limits = new LimitOptions();

    @Option(names = "--no-wait", description = "Return when the copy has begun.")
    private boolean noWait;

    @Override
    void run(ImportApi api, PrintWriter out) throws Refused {
      Limits.LimitChange given = limits.checked();
      Optional<Selection> opened = open(api, false, out);
      if (opened.isEmpty()) {
        return;
      }
      ImportStatus status = api.copy(opened.get(), given);
      out.println(
          "The cluster is copying. "
              + (noWait ? api.howToFollow() : "It goes on if you end this command."));
      out.flush();
      if (!noWait) {
        status = api.awaitEnd(status, out);
        out.print(ImportSheet.of(status));
        out.flush();
        api.mustBeComplete(status);
        out.println(
            "Repeat this to catch up. The import stays open, and lifecycle rules rest, until 'martlet import finish "
                + api.remote()
                + "'.");
      }
    }
  }

  @Command(
      name = "attach",
      mixinStandardHelpOptions = true,
      description = {
        "Create users and buckets, and let them read through to the source.",
        "Writes get 503 until 'martlet import start'."
      },
      footer = {"", ApiCommand.EXIT_CODES})
  static final class AttachCommand extends OpenCommand {
    @Override
    void run(ImportApi api, PrintWriter out) throws Refused {
      if (open(api, true, out).isPresent()) {
        out.println(
            "The buckets are attached. Send clients here, close the source to writers, and then run 'martlet import start "
                + api.remote()
                + "'.");
      }
    }
  }
}
