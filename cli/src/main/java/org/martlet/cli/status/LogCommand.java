package org.martlet.cli.status;

import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.log.LogEvent;
import org.martlet.control.operator.Sheet;
import org.martlet.control.status.LogSurvey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet log`: shows the latest warnings and errors of all processes.
@Command(
    name = "log",
    mixinStandardHelpOptions = true,
    description = {
      "Show the latest warnings and errors of all servers. They include the requests that got"
          + " a server error. Each server remembers the last 200 of both until it restarts. Equal"
          + " ones are shown once, with their number."
    },
    footer = {
      "",
      "Exit code: 0 every server has answered; 1 some have not; 2 none has, or the command line is"
          + " wrong."
    })
public final class LogCommand extends ReportCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "TEXT",
      description =
          "Show only those with this text, e.g. the transaction id (X-Trans-Id) of a request.")
  private String text = "";

  @Option(
      names = "--server",
      paramLabel = "HOST:PORT",
      description = "Also ask this server, e.g. a proxy that cluster.toml does not name.")
  private List<String> servers = List.of();

  @Option(names = "--json", description = "Print one JSON object (docs/reference/logs.md).")
  private boolean json;

  @Override
  int run(ClusterSource cluster, PrintWriter out, PrintWriter err) {
    List<Endpoint> others = servers.stream().map(NodeClient::endpoint).toList();
    LogSurvey.Report report = cluster.log(text, others);
    if (json) {
      out.println(Json.indented(report));
    } else {
      // The last one is at the bottom, as in a log.
      report.events().reversed().forEach(event -> out.println(Sheet.shown(line(event))));
      if (report.events().isEmpty()) {
        String where = report.silent().isEmpty() ? "" : " on the servers that tell theirs";
        out.println(
            text.isEmpty()
                ? "no warnings or errors" + where
                : "no warning or error" + where + " has this text");
      }
    }
    report
        .silent()
        .forEach(
            one ->
                err.println(
                    "martlet: " + one.server() + " does not tell: " + Sheet.shown(one.reason())));
    return report.silent().isEmpty() ? WELL : UNWELL;
  }

  private static String line(LogSurvey.Event seen) {
    LogEvent event = seen.event();
    StringBuilder line = new StringBuilder(256);
    line.append(seen.time().truncatedTo(ChronoUnit.SECONDS))
        .append(' ')
        .append(event.level().toUpperCase(Locale.ROOT))
        .append(' ')
        .append(String.join(",", seen.servers()))
        .append(' ')
        .append(event.message());
    if (event.txn() != null && !event.message().contains(event.txn())) {
      line.append(" (txn: ").append(event.txn()).append(')');
    }
    if (event.error() != null) {
      line.append(": ").append(event.error());
    }
    if (seen.count() > 1) {
      line.append(" (").append(seen.count()).append(" times)");
    }
    return line.toString();
  }
}
