package org.martlet.launcher.serve;

import com.google.common.net.HostAndPort;
import java.util.Optional;
import org.martlet.control.machine.Network;
import org.martlet.proxyserver.ConsoleConfig;

/// Whether a machine has a console, and whether the port of its APIs leads browsers there.
///
/// @param publicUrl where they are led, if not to the console's own port
record ConsoleWish(boolean isOn, boolean redirects, Optional<String> publicUrl) {
  static final ConsoleWish USUAL = new ConsoleWish(true, true, Optional.empty());

  /// Empty if the browser has come through a reverse proxy or a mapped port, or could not reach
  /// the console.
  Optional<String> url(
      HostAndPort asked, int apiPort, ConsoleConfig console, boolean isSecure, int port) {
    if (!redirects || publicUrl.isPresent()) {
      return publicUrl.filter(any -> redirects);
    }
    boolean reaches =
        asked.getPortOrDefault(0) == apiPort
            && console.trustedProxies().isEmpty()
            && (!Network.isLoopback(console.host()) || Network.isLoopback(asked.getHost()));
    String host = Network.isEverywhere(console.host()) ? asked.getHost() : console.host();
    return Optional.of(
            (isSecure ? "https://" : "http://") + HostAndPort.fromParts(host, port) + "/")
        .filter(any -> reaches);
  }
}
