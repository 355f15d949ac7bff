package org.martlet.cli.imports;

import java.io.PrintWriter;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Selection;
import org.martlet.proxyserver.jobs.ImportRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet import finish`.
@Command(
    name = "finish",
    mixinStandardHelpOptions = true,
    description = {
      "Verify, and end the import if nothing is missing or differs.",
      "Afterwards the buckets no longer need the source, and their lifecycle rules run."
    },
    footer = {"", ImportSubcommand.CODES})
final class FinishCommand extends ImportSubcommand {
  @Mixin private SelectionOptions buckets = new SelectionOptions();
  @Mixin private LimitOptions limits = new LimitOptions();

  @Option(
      names = "--verified",
      description =
          "Rely on the last 'import verify': nobody has written to the source since it began.")
  private boolean verified;

  @Override
  void run(ImportApi api, PrintWriter out) throws Refused {
    Selection selection = buckets.checked(api);
    if (verified) {
      api.status()
          .filter(last -> last.purpose().verifies())
          .map(ImportSheet::of)
          .ifPresent(out::print);
      out.flush();
    } else {
      ImportStatus status = api.awaitEnd(api.verify(selection, limits.checked(), false), out);
      out.print(ImportSheet.of(status));
      out.flush();
      api.mustLeaveNothingOut(status);
    }
    out.println(
        "The import of "
            + ImportSheet.count(api.all(ImportRequests.FINISH, selection).size(), "bucket")
            + " is finished.");
  }
}
