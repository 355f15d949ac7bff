package org.martlet.proxyserver;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.HostKeys;
import org.martlet.common.http.server.TrustedProxies;

/// The web console: the table `[console]`.
///
/// @param host an address or a name
/// @param port 0 for none
/// @param trustedProxies proxies that provide HTTPS for the console, which itself uses plain HTTP
///     then
/// @param clientUrl the address of the API for clients; shared links begin with it
/// @param builders the directory of the ring builders, if operators may change rings in the console
public record ConsoleConfig(
    String host,
    int port,
    TrustedProxies trustedProxies,
    Optional<String> clientUrl,
    Optional<Path> builders) {
  public static final int USUAL_PORT = 8090;
  public static final ConsoleConfig NONE =
      new ConsoleConfig("127.0.0.1", 0, TrustedProxies.NONE, Optional.empty(), Optional.empty());

  public ConsoleConfig {
    if (clientUrl.isPresent() && !clientUrl.get().matches("https?://[^/?#\\s]+(/[^?#\\s]+)?")) {
      throw new IllegalArgumentException(
          "client_url is not of the form https://HOST: " + clientUrl.get());
    }
  }

  static ConsoleConfig read(ConfigTable table) {
    String host = table.text("bind_ip", NONE.host());
    int port = table.integer("bind_port", NONE.port(), 0, 65_535);
    HostKeys.checkListening(table, "bind_ip", host, "bind_port", port != 0);
    return new ConsoleConfig(
        host,
        port,
        TrustedProxies.of(table.texts("trusted_proxies", List.of())),
        table.optionalText("client_url"),
        table.optionalPath("builder_directory"));
  }

  /// The same with a directory of builders, unless the file names one.
  public ConsoleConfig withBuilders(Path directory) {
    return new ConsoleConfig(
        host, port, trustedProxies, clientUrl, Optional.of(builders.orElse(directory)));
  }

  /// Whether keys would cross a network without encryption, on any port.
  public boolean needsTls() {
    return trustedProxies.isEmpty()
        && !host.equals("localhost")
        && !host.equals("::1")
        && !host.matches("127\\.[0-9.]+");
  }
}
