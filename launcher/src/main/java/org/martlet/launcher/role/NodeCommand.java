package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.control.cluster.Cluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet node`: a storage node in one process.
@Command(
    name = "node",
    mixinStandardHelpOptions = true,
    description = "Serve objects, containers and accounts of this machine in one process.")
public final class NodeCommand extends ServerCommand {
  @Parameters(
      paramLabel = "DIRECTORY",
      arity = "0..1",
      defaultValue = "/etc/martlet",
      description = {
        "Where object-server.toml, container-server.toml and cluster.toml are;",
        "default: ${DEFAULT-VALUE}."
      })
  private Path directory = Path.of("/etc/martlet");

  @Override
  Path configDirectory() {
    return directory.toAbsolutePath();
  }

  @Override
  void check(FileCheck files) {
    files.node(configDirectory());
  }

  @Override
  void start(Cluster cluster, SharedRuntime runtime, Running running) throws IOException {
    StorageNode.start(configDirectory(), cluster, runtime, running);
  }
}
