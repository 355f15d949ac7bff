package org.martlet.launcher.change;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.martlet.launcher.cluster.Cluster;
import org.martlet.launcher.cluster.ClusterFile;
import org.martlet.launcher.cluster.NodeClient;
import org.martlet.launcher.cluster.ServerFiles;
import org.martlet.launcher.log.Logging;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The common parts of the commands about the cluster's record.
abstract class LayoutCommand implements Callable<Integer> {
  private static final Duration ANSWER = Duration.ofSeconds(30);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ClusterFile file = new ClusterFile();

  /// @throws org.martlet.launcher.terminal.UserMistake if the command cannot continue
  abstract void run(Cluster cluster, NodeClient client, PrintWriter out, PrintWriter err);

  @Override
  public final Integer call() {
    Logging.quiet();
    PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
    PrintWriter err = new PrintWriter(spec.commandLine().getErr(), true);
    Cluster cluster = ServerFiles.cluster(file.path());
    try (NodeClient client = new NodeClient(cluster, ANSWER)) {
      run(cluster, client, out, err);
      return 0;
    } finally {
      out.flush();
      err.flush();
    }
  }
}
