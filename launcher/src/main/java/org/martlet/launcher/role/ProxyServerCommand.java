package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.cluster.RingMoves;
import org.martlet.proxyserver.StartGate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet proxy-server`.
@Command(
    name = "proxy-server",
    mixinStandardHelpOptions = true,
    description = "Serve the public API.")
public final class ProxyServerCommand extends ServerCommand {
  @Parameters(
      paramLabel = "CONFIG",
      arity = "0..1",
      defaultValue = "/etc/martlet/proxy-server.toml",
      description = "The server's file; default: ${DEFAULT-VALUE}.")
  private Path config = Path.of("/etc/martlet/proxy-server.toml");

  @Override
  Path configDirectory() {
    return directoryOf(config);
  }

  @Override
  void check(FileCheck files) {
    files.proxyByHand(config);
  }

  @Override
  void start(Cluster cluster, SharedRuntime runtime, Running running) throws IOException {
    runtime.rings().reportedBy(RingMoves.NO_DEVICES);
    WitnessWiring.watchClockOfProxy(cluster, runtime);
    ProxyService.Started started =
        ProxyService.start(config, StartGate.OPEN, cluster, runtime, running);
    int console = started.config().console().port();
    if (console != 0) {
      new ConsoleService(started, started.tls(), cluster, runtime, running, List.of())
          .listen(console);
    }
  }
}
