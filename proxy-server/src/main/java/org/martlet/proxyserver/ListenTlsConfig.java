package org.martlet.proxyserver;

import org.martlet.common.config.ConfigTable;
import org.martlet.common.tls.ServerTlsConfig;

/// TLS for clients: the table `[tls]`.
///
/// @param server the certificate with its settings
/// @param port the port for HTTPS beside that for plain HTTP; 0 if HTTPS replaces plain HTTP
public record ListenTlsConfig(ServerTlsConfig server, int port) {
  public static final ListenTlsConfig NONE = new ListenTlsConfig(ServerTlsConfig.NONE, 0);

  public ListenTlsConfig {
    if (port != 0 && server.files().isEmpty()) {
      throw new IllegalArgumentException("port needs certificate and key");
    }
    server = port == 0 ? server : server.besidePlainPort();
  }

  static ListenTlsConfig read(ConfigTable table) {
    return new ListenTlsConfig(
        ServerTlsConfig.read(table), table.integer("port", NONE.port, 0, 65_535));
  }
}
