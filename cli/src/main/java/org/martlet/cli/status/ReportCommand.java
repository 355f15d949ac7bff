package org.martlet.cli.status;

import java.io.PrintWriter;
import org.martlet.cli.user.NamedLogin;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Mixin;

/// A command about a running cluster that also works on another machine, with a log-in.
abstract class ReportCommand extends ClusterCommand {
  @Mixin private NamedLogin login = new NamedLogin();

  abstract int run(ClusterSource cluster, PrintWriter out, PrintWriter err);

  @Override
  final int run(PrintWriter out, PrintWriter err) {
    try (ClusterSource cluster = open()) {
      return run(cluster, out, err);
    }
  }

  private ClusterSource open() {
    return login
        .localCluster()
        .<ClusterSource>map(file -> new ServerSource(new StorageNodes(ServerFiles.cluster(file))))
        .orElseGet(() -> new ApiSource(login));
  }
}
