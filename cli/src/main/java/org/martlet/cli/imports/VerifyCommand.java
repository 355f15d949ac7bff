package org.martlet.cli.imports;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.proxyserver.jobs.ImportRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `martlet import verify`.
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description = {
      "Compare each version of the source with its copy, and write a report.",
      "It compares a HEAD on both sides, tags, ACL and locks, looks for each part, and reads a sample of the bytes. It changes nothing."
    },
    footer = {"", ImportSubcommand.CODES})
final class VerifyCommand extends ImportSubcommand {
  @Mixin private SelectionOptions buckets = new SelectionOptions();
  @Mixin private LimitOptions limits = new LimitOptions();

  @Option(names = "--bytes", description = "Also read all bytes on both sides.")
  private boolean bytes;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "For the result and the problems, as lines of JSON; default: import-REMOTE-PASS.jsonl.")
  private Optional<Path> report = Optional.empty();

  @Option(names = "--json", description = "Print one JSON object, as import status does.")
  private boolean json;

  @Override
  void run(ImportApi api, PrintWriter out) throws Refused {
    PrintWriter told = json ? err() : out;
    ImportStatus status =
        api.awaitEnd(api.verify(buckets.checked(api), limits.checked(), bytes), told);
    out.print(
        json
            ? Json.text(new ImportRequests.ImportState(Optional.of(status))) + "\n"
            : ImportSheet.of(status));
    api.report(status, report, told);
    out.flush();
    api.mustBeComplete(status);
  }
}
