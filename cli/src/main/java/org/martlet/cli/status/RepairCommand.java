package org.martlet.cli.status;

import static org.martlet.control.status.StorageNodes.Reader.lenient;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.json.Json;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.control.operator.UserMistake;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet repair`: pauses and resumes the background work of all nodes.
@Command(
    name = "repair",
    mixinStandardHelpOptions = true,
    description = {
      "Pause or resume the repair of replicas on all storage nodes, or start a pass.",
      "A pause lasts until you resume it, also across restarts. For the replication of buckets, see martlet mirror."
    },
    footer = {"", "Exit code: 0 all nodes did so; 1 some did not; 2 none did."})
public final class RepairCommand extends DirectCommand {
  /// The actions of a node.
  enum Action {
    PAUSE,
    RESUME,
    /// Starts the next pass of every device now.
    PASS,
    STATUS
  }

  private record NodeState(String server, boolean paused) {}

  private record States(List<NodeState> servers) {}

  @Parameters(
      paramLabel = "status|pause|resume|pass",
      description = "pass starts the next pass of every device at once.")
  private @Nullable Action action;

  @Option(names = "--json", description = "Print the status as one JSON object.")
  private boolean json;

  @Override
  int run(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    if (action == Action.STATUS) {
      return status(nodes, out, err);
    }
    if (json) {
      throw new UserMistake("--json is for status");
    }
    String what = String.valueOf(action).toLowerCase(Locale.ROOT);
    Map<Endpoint, StorageNodes.Reply<ReplicationReport>> answers =
        nodes.ask(
            nodes.objectServers(),
            "POST",
            "/replication/" + what,
            lenient(ReplicationReport.class));
    return report(answers, what, out, err);
  }

  private int status(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    var answers =
        nodes.ask(
            nodes.objectServers(), "GET", ReplicationReport.PATH, lenient(ReplicationReport.class));
    List<NodeState> states = new ArrayList<>();
    answers.forEach(
        (node, reply) ->
            Optional.ofNullable(reply.message())
                .ifPresentOrElse(
                    told -> states.add(new NodeState(node.toString(), told.paused())),
                    () -> err.println("martlet: " + node + ": " + reply.fault())));
    if (json) {
      out.println(Json.text(new States(states)));
    } else {
      states.forEach(
          one -> out.println(one.server() + (one.paused() ? ": paused" : ": not paused")));
    }
    if (states.isEmpty()) {
      return NO_ANSWER;
    }
    return states.size() == answers.size() ? WELL : UNWELL;
  }
}
