package org.martlet.common.tls;

import java.nio.file.Path;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;

/// How to connect to a cluster's servers: the table `[tls]` of its file.
///
/// @param betweenServers whether to use TLS; nothing falls back to plain HTTP by itself
/// @param authorities certificates of the authorities that sign those of the servers
/// @param serverName the name in all servers' certificates, if these do not name each server
public record ClientTlsConfig(
    boolean betweenServers, Optional<Path> authorities, Optional<String> serverName) {
  public static final ClientTlsConfig NONE =
      new ClientTlsConfig(false, Optional.empty(), Optional.empty());

  public ClientTlsConfig {
    if (betweenServers && authorities.isEmpty()) {
      throw new IllegalArgumentException(
          "between_servers needs ca: the file with the certificate of who signs those of the"
              + " servers");
    }
  }

  public static ClientTlsConfig read(ConfigTable table) {
    return new ClientTlsConfig(
        table.bool("between_servers", NONE.betweenServers),
        table.optionalPath("ca"),
        HostKeys.optionalName(table, "server_name"));
  }
}
