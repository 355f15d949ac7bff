package org.martlet.cli.status;

import static org.martlet.control.status.StorageNodes.Reader.lenient;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet replication`: pauses and resumes the background work of all nodes.
@Command(
    name = "replication",
    mixinStandardHelpOptions = true,
    description = {
      "Pause or resume replication on all storage nodes, or start a pass.",
      "A pause lasts until you resume replication or restart the node; martlet status shows it."
    },
    footer = {"", "Exit code: 0 all nodes did so; 1 some did not; 2 no node answers."})
public final class ReplicationCommand extends DirectCommand {
  /// The actions of a node.
  enum Action {
    PAUSE,
    RESUME,
    /// Starts the next pass of every device now.
    PASS
  }

  @Parameters(
      paramLabel = "pause|resume|pass",
      description = "pass starts the next pass of every device at once.")
  private @Nullable Action action;

  @Override
  int run(StorageNodes nodes, PrintWriter out, PrintWriter err) {
    String what = String.valueOf(action).toLowerCase(Locale.ROOT);
    Map<Endpoint, StorageNodes.Reply<ReplicationReport>> answers =
        nodes.ask(
            nodes.objectServers(),
            "POST",
            "/replication/" + what,
            lenient(ReplicationReport.class));
    return report(answers, what, out, err);
  }
}
