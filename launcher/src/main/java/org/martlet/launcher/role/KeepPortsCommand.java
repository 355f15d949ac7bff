package org.martlet.launcher.role;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.martlet.common.http.server.PortKeeper;
import org.martlet.common.http.wire.EventLoops;
import org.martlet.control.log.Logging;
import org.martlet.control.operator.UserMistake;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `martlet keep-ports`.
@Command(
    name = "keep-ports",
    mixinStandardHelpOptions = true,
    description = {
      "Keep ports open while proxies come and go, also in other containers.",
      "This command accepts no connections itself: it hands its sockets to proxies that have",
      "\"kept_ports\" set. Clients wait while there is no proxy."
    })
public final class KeepPortsCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(KeepPortsCommand.class);

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      required = true,
      description = "Where proxies ask: \"kept_ports\" of their proxy-server.toml.")
  private Path directory = Path.of("");

  @Option(
      names = "--address",
      paramLabel = "IP",
      defaultValue = "0.0.0.0",
      description = "Listen there; default: ${DEFAULT-VALUE}.")
  private String address = "0.0.0.0";

  @Parameters(paramLabel = "PORT", arity = "1..*", description = "The ports to keep.")
  private List<Integer> ports = List.of();

  /// The socket at which a port is handed over.
  static Path socket(Path directory, int port) {
    return directory.resolve(port + ".socket");
  }

  @Override
  public Integer call() throws InterruptedException {
    Logging.toStandardOutput();
    try (EventLoops loops = EventLoops.start(1)) {
      for (int port : ports) {
        if (port < 1 || port > 65_535) {
          throw new UserMistake(port + " is not a port");
        }
        PortKeeper.keep(loops, address, port, socket(directory, port));
        LOG.info("keeping port {} open; proxies get it at {}", port, socket(directory, port));
      }
      // An orderly end is not necessary: servers keep the sockets that they have.
      new CountDownLatch(1).await();
      return 0;
    } catch (IOException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }
}
