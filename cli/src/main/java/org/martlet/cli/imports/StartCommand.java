package org.martlet.cli.imports;

import java.io.PrintWriter;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.jobs.imports.Limits;
import org.martlet.jobs.imports.Selection;
import org.martlet.proxyserver.jobs.ImportRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `martlet import start`.
@Command(
    name = "start",
    mixinStandardHelpOptions = true,
    description = {
      "Let clients write to the attached buckets, and begin to copy.",
      "Block all writes to the source first: Martlet cannot check that you have."
    },
    footer = {"", ApiCommand.EXIT_CODES})
final class StartCommand extends ImportSubcommand {
  @Mixin private SelectionOptions buckets = new SelectionOptions();
  @Mixin private LimitOptions limits = new LimitOptions();

  @Override
  void run(ImportApi api, PrintWriter out) throws Refused {
    Limits.LimitChange given = limits.checked();
    Selection selection = buckets.checked(api);
    long started =
        api.all(ImportRequests.ALLOW_WRITES, selection).stream()
            .filter(bucket -> bucket.state().readsThrough())
            .count();
    if (started == 0) {
      throw new Refused(
          409,
          "No such bucket is attached. Run 'martlet import attach " + api.remote() + "' first.");
    }
    out.println("Clients can write to " + ImportSheet.count(started, "bucket") + ".");
    api.copy(selection, given, false);
    out.println("The cluster is copying. " + api.howToFollow());
  }
}
