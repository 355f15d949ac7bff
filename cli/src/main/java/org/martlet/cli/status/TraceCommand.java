package org.martlet.cli.status;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.martlet.cli.options.GivenBucket;
import org.martlet.common.http.Endpoint;
import org.martlet.common.trace.TraceQuery;
import org.martlet.common.trace.Tracer;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.StorageNodes;
import org.martlet.control.trace.ClusterTracer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `martlet trace`: shows the requests of all proxies as they end.
@Command(
    name = "trace",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Show live requests of all proxies, with the reason for each refusal.",
      "It runs until Ctrl-C. Standard error says when requests are missing."
    },
    footer = {
      "",
      "Exit code: 0 nothing was missed; 1 requests may be missing; 2 no proxy answers at the start, or the command line is wrong."
    })
public final class TraceCommand extends DirectCommand {
  private static final Duration PAUSE = Duration.ofMillis(250);

  @Option(
      names = "--bucket",
      paramLabel = GivenBucket.LABEL,
      description = "Only requests for this bucket.")
  private String bucket = "";

  @Option(
      names = "--user",
      paramLabel = "USER",
      description = "Only those of this ACCOUNT:USER or access key.")
  private String user = "";

  @Option(
      names = "--status",
      paramLabel = "CODES",
      description = "Only those with such a status: 403, 4xx or 403,5xx.")
  private String status = "";

  @Option(names = "--count", paramLabel = "N", description = "End after so many requests.")
  private long count = Long.MAX_VALUE;

  @Option(
      names = "--server",
      paramLabel = "HOST:PORT",
      description = "Also ask this proxy, which cluster.toml does not name.")
  private List<String> servers = List.of();

  @Option(
      names = "--json",
      description = "Print a line of JSON for each (docs/run/troubleshooting.md).")
  private boolean json;

  @Override
  int run(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    TraceQuery query = query();
    List<Endpoint> others = new ArrayList<>(servers.stream().map(NodeClient::endpoint).toList());
    try (NodeClient client = new NodeClient(nodes.cluster(), ClusterTracer.PATIENCE)) {
      if (nodes.cluster().proxies().isEmpty()) {
        others.addAll(withProxy(nodes, client, query));
      }
      Tracer tracer = new ClusterTracer(nodes.cluster(), client, others, Optional.empty());
      TracePrinter printer = new TracePrinter(out, err, json, count);
      while (printer.print(tracer.poll(query))) {
        Thread.sleep(PAUSE);
      }
      return printer.hasGaps() ? UNWELL : WELL;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return UNWELL;
    }
  }

  /// The storage servers that have a proxy in their process, as that of `martlet up` has.
  private static List<Endpoint> withProxy(StorageNodes nodes, NodeClient client, TraceQuery query)
      throws InterruptedException {
    return new ClusterTracer(nodes.cluster(), client, nodes.objectServers(), Optional.empty())
        .poll(query).proxies().stream()
            .filter(one -> one.fault().isEmpty())
            .map(one -> Endpoint.parse(one.server()))
            .toList();
  }

  private TraceQuery query() {
    if (count < 1) {
      throw new UserMistake("--count must be 1 or more");
    }
    try {
      String name = bucket.isEmpty() ? "" : GivenBucket.parse(bucket).toString();
      return new TraceQuery(UUID.randomUUID().toString(), name, user, status);
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }
}
