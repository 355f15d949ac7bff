package org.martlet.launcher.serve;

import com.google.common.net.HostAndPort;
import java.util.Optional;
import org.martlet.control.machine.Network;
import org.martlet.control.operator.UserMistake;

/// MinIO's two addresses, each as `[HOST]:PORT`.
record MinioAddresses(
    Optional<String> api, Optional<String> console, Optional<Integer> storagePort) {
  private static final String USUAL = ":9000";

  /// @throws UserMistake if one is wrong, or would be open to more than it says
  Network applyTo(Network known) {
    try {
      HostAndPort clients = parse(api.orElse(USUAL));
      HostAndPort browsers = parse(console.orElse(":" + (clients.getPort() + 1)));
      if (!Network.isEverywhere(browsers.getHost())
          && !browsers.getHost().equals(clients.getHost())) {
        throw new UserMistake(
            "--console-address has another host than --address: give it only a port, and set MARTLET_PROXY_SERVER__CONSOLE__BIND_IP");
      }
      return new Network(
          known.address(),
          clients.getHost(),
          new Network.Ports(
              clients.getPort(), browsers.getPort(), storagePort.orElse(known.ports().storage())),
          known.https());
    } catch (IllegalArgumentException e) {
      throw new UserMistake(String.valueOf(e.getMessage()), e);
    }
  }

  private static HostAndPort parse(String text) {
    if (!text.matches("(\\[[^]]+]|[^:]*):[0-9]{1,5}")) {
      throw new UserMistake(
          "the address \"" + text + "\" is not of the form [HOST]:PORT, such as :9000");
    }
    return HostAndPort.fromString(text.startsWith(":") ? Network.EVERYWHERE + text : text);
  }
}
