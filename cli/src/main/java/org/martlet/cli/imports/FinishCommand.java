package org.martlet.cli.imports;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Selection;
import org.martlet.jobs.imports.Tally;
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

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "For the findings, as lines of JSON; default: import-REMOTE-PASS.jsonl, if there are too many to print.")
  private Optional<Path> report = Optional.empty();

  @Override
  void run(ImportApi api, PrintWriter out) throws Refused {
    Selection selection = buckets.checked(api);
    Optional<ImportStatus> last =
        verified
            ? api.status().filter(status -> status.purpose().verifies())
            : Optional.of(api.awaitEnd(api.verify(selection, limits.checked(), false), out));
    if (last.isPresent()) {
      Tally tally = last.get().tally();
      out.print(ImportSheet.of(last.get()));
      out.flush();
      if (!verified) {
        api.mustLeaveNothingOut(last.get());
      }
      // The end of an import discards its report.
      if (report.isPresent()
          || (tally.problems() == 0 && tally.found() > tally.findings().size())) {
        api.report(last.get(), report, out);
      }
    }
    out.println(
        "The import of "
            + ImportSheet.count(api.all(ImportRequests.FINISH, selection).size(), "bucket")
            + " is finished.");
  }
}
