package org.martlet.cli.imports;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.martlet.cli.declare.SourcePlan;
import org.martlet.cli.terminal.Confirmation;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.control.operator.Sheet;
import org.martlet.control.operator.UserMistake;
import org.martlet.jobs.imports.BucketPair;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Limits;
import org.martlet.jobs.imports.Purpose;
import org.martlet.jobs.imports.RemoteImport;
import org.martlet.jobs.imports.Selection;
import org.martlet.storageservice.container.BucketImport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The commands that show the plan, carry it out, and open its buckets.
abstract class OpenCommand extends ImportSubcommand {
  @Mixin private SourcePlan.Options options = new SourcePlan.Options();

  @Option(names = "--dry-run", description = "Show the plan, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--json",
      description = "With --dry-run: print a line of JSON for each change and each bucket.")
  private boolean json;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  /// @return the buckets; empty if none was opened, or is to be repaired
  final Optional<Selection> open(ImportApi api, boolean attach, boolean removes, PrintWriter out)
      throws Refused {
    if (json && !dryRun) {
      throw new UserMistake(
          "--json goes with --dry-run; 'martlet import status --json' has the progress");
    }
    SourcePlan plan = SourcePlan.read(api.proxy(), api.remote(), options);
    List<SourcePlan.Pair> ended = attach ? List.of() : plan.ended();
    List<Selection> each =
        Stream.concat(plan.buckets().stream(), ended.stream())
            .map(pair -> new Selection(pair.account(), List.of(pair.bucket())))
            .toList();
    Optional<Selection> all = each.stream().reduce(Selection::and);
    if (removes && all.isPresent()) {
      mustReachNoOther(api, all.get(), Set.copyOf(each));
    }
    plan.show(json, out, err());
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
    }
    api.open(
        pairs(plan.buckets()), attach ? BucketImport.State.ATTACHED : BucketImport.State.COPYING);
    api.open(pairs(ended), BucketImport.State.ENDED);
    return all;
  }

  /// A selection of many buckets, or of several accounts, can have more than was planned.
  private static void mustReachNoOther(ImportApi api, Selection all, Set<Selection> planned)
      throws Refused {
    for (RemoteImport.OpenBucket open : api.buckets()) {
      var one = new Selection(open.names().account(), List.of(open.names().bucket()));
      if (all.covers(one) && !planned.contains(one)) {
        throw new UserMistake(
            Sheet.shown(
                "--remove-leftovers would also act on %s/%s, which is open but not in this plan: finish its import first, or name up to %d buckets of one account with --bucket"
                    .formatted(one.account(), open.names().bucket(), Selection.MAX_BUCKETS)));
      }
    }
  }

  private static List<BucketPair> pairs(List<SourcePlan.Pair> planned) {
    return planned.stream()
        .map(
            pair ->
                new BucketPair(
                    pair.sourceAccount(), pair.sourceBucket(), pair.account(), pair.bucket()))
        .toList();
  }

  @Command(
      name = "run",
      mixinStandardHelpOptions = true,
      description = {
        "Show the plan, create users and buckets, and copy and check all objects.",
        "Repeat it to catch up, or to repair imported objects that lack bytes. It never writes to the source, and overwrites nothing that a client has stored here. The cluster goes on copying if the command ends."
      },
      footer = {"", CODES})
  static final class RunCommand extends OpenCommand {
    @Mixin private LimitOptions limits = new LimitOptions();

    @Option(names = "--no-wait", description = "Return when the copy has begun.")
    private boolean noWait;

    @Option(
        names = "--remove-leftovers",
        description =
            "Remove for good the copies of what the source has removed, unless a client has changed them here. From Swift, current objects stay.")
    private boolean removes;

    @Override
    void run(ImportApi api, PrintWriter out) throws Refused {
      Limits.LimitChange given = limits.checked();
      Optional<Selection> opened = open(api, false, removes, out);
      if (opened.isEmpty()) {
        return;
      }
      ImportStatus status = api.copy(opened.get(), given, removes);
      boolean isOpen = status.purpose() != Purpose.REPAIR_ENDED;
      out.println(
          (isOpen
                  ? "The cluster is copying. "
                  : "The cluster is looking for imported objects that lack bytes. ")
              + (noWait ? api.howToFollow() : "It goes on if you end this command."));
      out.flush();
      if (!noWait) {
        status = api.awaitEnd(status, out);
        out.print(ImportSheet.of(status));
        out.flush();
        api.mustBeComplete(status);
        if (isOpen) {
          out.println(
              "Repeat this to catch up. The import stays open, and lifecycle rules rest, until 'martlet import finish "
                  + api.remote()
                  + "'.");
        }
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
      if (open(api, true, false, out).isPresent()) {
        out.println(
            "The buckets are attached. Send clients here, close the source to writers, and then run 'martlet import start "
                + api.remote()
                + "'.");
      }
    }
  }
}
