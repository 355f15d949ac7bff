package org.martlet.proxyserver;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;
import org.martlet.common.http.MessageLimits;
import org.martlet.common.http.server.HttpServerConfig;
import org.martlet.common.http.server.ServerTimeouts;
import org.martlet.proxyserver.swift.Constraints;

/// The port for clients, and how long to wait for them.
///
/// @param host an address or a name
/// @param port 0 lets the system choose
/// @param maxConnections the most open connections
/// @param maxRequestLine bytes of method, URL and version
/// @param timeouts how long to wait for clients
/// @param sharedPort whether another proxy on this machine may use the same port
/// @param keptPorts the directory where `martlet keep-ports` hands over further ports
public record ListenConfig(
    String host,
    int port,
    int maxConnections,
    int maxRequestLine,
    ServerTimeouts timeouts,
    boolean sharedPort,
    Optional<Path> keptPorts) {
  public static final int DEFAULT_PORT = 8080;

  static ListenConfig read(ConfigTable table) {
    MessageLimits limits = MessageLimits.DEFAULT;
    return new ListenConfig(
        HostKeys.listening(table, "bind_ip", "bind_port"),
        table.integer("bind_port", DEFAULT_PORT, 0, 65_535),
        table.integer("max_connections", HttpServerConfig.DEFAULT_CONNECTIONS, 1, 1_000_000),
        table.integer("max_request_line", limits.startLine(), 1024, 65_536),
        timeouts(table),
        table.bool("share_port", false),
        table.optionalPath("kept_ports"));
  }

  private static ServerTimeouts timeouts(ConfigTable table) {
    ServerTimeouts defaults = ServerTimeouts.DEFAULT;
    Duration head = table.duration("head_timeout", defaults.head());
    Duration idle = table.duration("keepalive_timeout", defaults.idle());
    Duration body = table.duration("client_timeout", defaults.body());
    Duration grace = table.duration("drain_grace", ServerTimeouts.USUAL_GRACE);
    Duration drain = table.duration("drain_timeout", defaults.drain());
    return new ServerTimeouts(head, idle, body, grace, drain);
  }

  public ListenConfig withHost(String other) {
    return new ListenConfig(
        other, port, maxConnections, maxRequestLine, timeouts, sharedPort, keptPorts);
  }

  public ListenConfig withPort(int other) {
    return new ListenConfig(
        host, other, maxConnections, maxRequestLine, timeouts, sharedPort, keptPorts);
  }

  /// The settings for the transport.
  HttpServerConfig http(Constraints constraints) {
    MessageLimits defaults = MessageLimits.DEFAULT;
    int line = Math.max(defaults.fieldLine(), 2 * constraints.maxHeaderSize());
    MessageLimits limits =
        new MessageLimits(
            maxRequestLine,
            line,
            Math.max(defaults.fieldBytes(), line),
            constraints.maxHeaderCount());
    return new HttpServerConfig(
        host, port, limits, timeouts, maxConnections, HttpServerConfig.DEFAULT_CHUNK, sharedPort);
  }
}
