package org.martlet.control.status;

import static org.martlet.control.status.StorageNodes.Reader.strict;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.martlet.common.http.Endpoint;
import org.martlet.control.cluster.Cluster;
import org.martlet.control.log.LogPage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log levels of a cluster's servers, for people who use the web console.
///
/// - Threads: any; blocks.
public final class LogLevels {
  private static final Logger LOG = LoggerFactory.getLogger(LogLevels.class);

  private final Cluster cluster;

  public LogLevels(Cluster cluster) {
    this.cluster = cluster;
  }

  /// The levels of all loggers that have one.
  ///
  /// @param server the address of a storage server, or of a proxy that the cluster's file names
  /// @throws IllegalArgumentException if it is another one
  /// @throws IOException if the server does not answer
  public LogPage.Levels show(String server) throws IOException {
    return ask(server, "GET", LogPage.PATH);
  }

  /// Sets a level, and returns the new ones.
  ///
  /// @param level empty for that of the logger above
  /// @param user who wants it, for the log
  /// @throws IllegalArgumentException if the server, the logger or the level is invalid
  /// @throws IOException if the server does not answer
  public LogPage.Levels set(String server, String logger, String level, String user)
      throws IOException {
    String target = LogPage.setting(logger, level);
    LogPage.Levels levels = ask(server, "POST", target);
    LOG.info("{} set the level of logger {} at {} by the admin API", user, logger, server);
    return levels;
  }

  private LogPage.Levels ask(String address, String method, String target) throws IOException {
    try (StorageNodes nodes = new StorageNodes(cluster)) {
      Endpoint server =
          Stream.concat(nodes.services().keySet().stream(), cluster.proxies().stream())
              .filter(one -> one.toString().equals(address))
              .findFirst()
              .orElseThrow(() -> new IllegalArgumentException("This is no server of the cluster."));
      StorageNodes.Reply<LogPage.Levels> reply =
          Objects.requireNonNull(
              nodes.ask(List.of(server), method, target, strict(LogPage.Levels.class)).get(server));
      if (reply.message() == null) {
        throw new IOException(address + " does not do this: " + reply.fault());
      }
      return reply.message();
    }
  }
}
