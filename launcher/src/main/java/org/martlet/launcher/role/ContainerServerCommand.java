package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import org.martlet.common.config.ConfigRole;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.control.cluster.Cluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet container-server`.
@Command(
    name = "container-server",
    mixinStandardHelpOptions = true,
    description = "Serve the container and account listings on the devices of this machine.")
public final class ContainerServerCommand extends ServerCommand {
  @Parameters(
      paramLabel = "CONFIG",
      arity = "0..1",
      defaultValue = "/etc/martlet/container-server.toml",
      description = "The server's file; default: ${DEFAULT-VALUE}.")
  private Path config = Path.of("/etc/martlet/container-server.toml");

  @Override
  Path configDirectory() {
    return directoryOf(config);
  }

  @Override
  void check(FileCheck files) {
    files.file(
        ConfigRole.CONTAINER_SERVER,
        config,
        ContainerServerConfig::read,
        ContainerServerConfig::tls);
    files.optional(
        ConfigRole.REPLICATOR,
        configDirectory().resolve("replicator.toml"),
        BackgroundConfig::read);
  }

  @Override
  void start(Cluster cluster, SharedRuntime runtime, Running running) throws IOException {
    StorageNode.startListings(config, cluster, runtime, running);
  }
}
