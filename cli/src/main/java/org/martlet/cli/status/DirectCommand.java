package org.martlet.cli.status;

import java.io.PrintWriter;
import org.martlet.cli.options.ClusterFile;
import org.martlet.control.cluster.ServerFiles;
import org.martlet.control.status.StorageNodes;
import picocli.CommandLine.Mixin;

/// A command that always asks the storage servers themselves.
abstract class DirectCommand extends ClusterCommand {
  @Mixin private ClusterFile cluster = new ClusterFile();

  abstract int run(StorageNodes nodes, PrintWriter out, PrintWriter err);

  @Override
  final int run(PrintWriter out, PrintWriter err) {
    try (StorageNodes nodes = new StorageNodes(ServerFiles.cluster(cluster.path()))) {
      return run(nodes, out, err);
    }
  }
}
