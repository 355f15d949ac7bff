package org.martlet.cli.status;

import java.io.PrintWriter;
import java.util.Map;
import org.martlet.cli.options.ClusterFile;
import org.martlet.common.http.Endpoint;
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

  /// Prints which nodes have done something, and returns the exit code.
  static <T> int report(
      Map<Endpoint, StorageNodes.Reply<T>> answers, String what, PrintWriter out, PrintWriter err) {
    answers.forEach(
        (node, reply) -> {
          if (reply.fault() == null) {
            out.println(node + ": " + what);
          } else {
            err.println("martlet: " + node + ": " + reply.fault());
          }
        });
    long failed = answers.values().stream().filter(reply -> reply.fault() != null).count();
    if (failed == 0) {
      return WELL;
    }
    return failed == answers.size() ? NO_ANSWER : UNWELL;
  }
}
