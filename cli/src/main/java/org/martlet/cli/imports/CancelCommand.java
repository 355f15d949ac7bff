package org.martlet.cli.imports;

import java.io.PrintWriter;
import org.martlet.cli.terminal.Confirmation;
import org.martlet.cli.user.ApiCommand;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.jobs.imports.Selection;
import org.martlet.proxyserver.jobs.ImportRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet import cancel`.
@Command(
    name = "cancel",
    mixinStandardHelpOptions = true,
    description = {
      "End the import, whatever is missing.",
      "What has arrived stays. To stop for a while, use 'martlet jobs pause import/REMOTE'."
    },
    footer = {"", ApiCommand.EXIT_CODES})
final class CancelCommand extends ImportSubcommand {
  @Mixin private SelectionOptions buckets = new SelectionOptions();

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  @Override
  void run(ImportApi api, PrintWriter out) throws Refused {
    Selection selection = buckets.checked(api);
    if (!yes) {
      out.println(
          "Clients will see only what has arrived. A later import may bring back what they have deleted here.");
      out.flush();
      Confirmation.ask();
    }
    out.println(
        "The import of "
            + ImportSheet.count(api.all(ImportRequests.CANCEL, selection).size(), "bucket")
            + " is cancelled.");
  }
}
