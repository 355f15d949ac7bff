package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.log.Logging;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The common parts of commands that run servers in the foreground.
abstract class ServerCommand implements Callable<Integer> {
  @Option(
      names = "--cluster",
      paramLabel = "FILE",
      description = "What all machines share; default: cluster.toml beside the server's own file.")
  private @Nullable Path clusterFile;

  @Option(
      names = "--check",
      description = {
        "Only check all files, and print every problem.",
        "Exit code: 0 no problems; 1 there are some."
      })
  private boolean checkOnly;

  @Spec private CommandSpec spec = CommandSpec.create();

  /// The directory of the server's files, where cluster.toml is looked for.
  abstract Path configDirectory();

  /// Checks the server's own files.
  abstract void check(FileCheck files);

  /// Starts the servers, and adds everything that it opens to `running`.
  abstract void start(Cluster cluster, SharedRuntime runtime, Running running) throws IOException;

  @Override
  public Integer call() {
    ServerProcess process =
        new ServerProcess(
            clusterFile == null ? configDirectory().resolve("cluster.toml") : clusterFile,
            this::check);
    if (checkOnly) {
      Logging.quiet();
      process.checkOnly(spec.commandLine());
    } else {
      Logging.toStandardOutput();
      process.serve(
          (cluster, runtime, running) -> {
            start(cluster, runtime, running);
            return () -> {};
          });
    }
    return 0;
  }

  static Path directoryOf(Path file) {
    Path parent = file.toAbsolutePath().getParent();
    return parent == null ? file.toAbsolutePath() : parent;
  }
}
