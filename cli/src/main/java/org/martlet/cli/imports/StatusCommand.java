package org.martlet.cli.imports;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.json.Json;
import org.martlet.control.operator.Sheet;
import org.martlet.jobs.imports.BucketPair;
import org.martlet.jobs.imports.ImportStatus;
import org.martlet.jobs.imports.Purpose;
import org.martlet.jobs.imports.RemoteImport;
import org.martlet.proxyserver.jobs.ImportRequests;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet import status`.
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    description = "Show the progress of an import, or the result of its last pass.",
    footer = {"", ImportSubcommand.CODES})
final class StatusCommand extends ImportSubcommand {
  @Option(names = "--wait", description = "Print the progress until the pass ends.")
  private boolean waits;

  @Option(names = "--buckets", description = "Also list the open buckets.")
  private boolean buckets;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write the problems by name, as lines of JSON.")
  private Optional<Path> report = Optional.empty();

  @Option(
      names = "--json",
      description = "Print one JSON object, and one more line for each listed bucket.")
  private boolean json;

  @Override
  void run(ImportApi api, PrintWriter out) throws Refused {
    PrintWriter told = json ? err() : out;
    Optional<ImportStatus> last = api.status().filter(status -> status.purpose() != Purpose.END);
    if (waits && last.isPresent()) {
      last = Optional.of(api.awaitEnd(last.get(), told));
    }
    out.print(
        json
            ? Json.text(new ImportRequests.ImportState(last)) + "\n"
            : last.map(ImportSheet::of)
                .orElse("Nothing is being copied from " + api.remote() + ".\n"));
    if (buckets || (last.isEmpty() && !json)) {
      list(api.buckets(), out);
    }
    if (report.isPresent()) {
      api.report(last.orElseThrow(() -> new Refused(404, "There is no report.")), report, told);
    }
    out.flush();
    if (last.filter(ImportStatus::hasEnded).isPresent()) {
      api.mustBeComplete(last.get());
    }
  }

  private void list(List<RemoteImport.OpenBucket> open, PrintWriter out) {
    if (json) {
      open.forEach(bucket -> out.println(Json.text(bucket)));
      return;
    }
    List<List<String>> rows =
        new ArrayList<>(List.of(List.of("account", "bucket", "state", "source")));
    for (RemoteImport.OpenBucket bucket : open) {
      BucketPair names = bucket.names();
      rows.add(
          List.of(
              names.account(),
              names.bucket(),
              bucket.state().name().toLowerCase(Locale.ROOT),
              (names.sourceAccount().isEmpty() ? "" : names.sourceAccount() + "/")
                  + names.sourceBucket()));
    }
    out.print(
        open.isEmpty()
            ? "No bucket is open.\n"
            : new Sheet().section("Open buckets").table(rows).toString());
  }
}
