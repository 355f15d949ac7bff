package org.martlet.proxyserver;

import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;

/// The port for the proxy's metrics. It is a separate one, since clients can reach the other.
///
/// @param host an address or a name
/// @param port 0 for none
/// @param tls whether to use HTTPS, with the certificate for clients
public record MetricsConfig(String host, int port, boolean tls) {
  public static final MetricsConfig NONE = new MetricsConfig("127.0.0.1", 0, false);

  static MetricsConfig read(ConfigTable table) {
    String host = table.text("bind_ip", NONE.host());
    int port = table.integer("bind_port", NONE.port(), 0, 65_535);
    HostKeys.checkListening(table, "bind_ip", host, "bind_port", port != 0);
    return new MetricsConfig(host, port, table.bool("tls", NONE.tls()));
  }
}
