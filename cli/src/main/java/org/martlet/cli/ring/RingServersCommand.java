package org.martlet.cli.ring;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The common parts of the commands about servers' rings. Exit code 2: a mistake in the command
/// line, or no server answers.
abstract class RingServersCommand implements Callable<Integer> {
  private static final int MISTAKE = 2;

  /// A server syncs a ring to its disk before it answers.
  static final Duration ANSWER = Duration.ofSeconds(30);

  @Spec private CommandSpec spec = CommandSpec.create();

  abstract ServerOptions options();

  /// Called before the cluster's rings are read.
  ///
  /// @throws UserMistake if the command cannot continue
  void prepare(PrintWriter out, PrintWriter err) {}

  /// @return the exit code
  /// @throws UserMistake if the command cannot continue
  abstract int run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err);

  @Override
  public final Integer call() {
    Logging.quiet();
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    try {
      prepare(out, err);
      Cluster cluster = ServerFiles.cluster(options().clusterFile());
      try (NodeClient client = new NodeClient(cluster, ANSWER)) {
        return run(cluster, client, out, err);
      }
    } catch (UserMistake e) {
      err.println("martlet: " + e.getMessage());
      return MISTAKE;
    } finally {
      out.flush();
      err.flush();
    }
  }
}
