package org.martlet.cli.change;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.martlet.cli.options.ClusterFile;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.NodeClient;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.log.Logging;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The common parts of the commands about the cluster's record.
public abstract class LayoutCommand implements Callable<Integer> {
  static final Duration ANSWER = Duration.ofSeconds(30);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ClusterFile file = new ClusterFile();

  /// @throws org.martlet.control.operator.UserMistake if the command cannot continue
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
