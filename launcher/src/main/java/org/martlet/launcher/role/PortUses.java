package org.martlet.launcher.role;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.martlet.containerserver.server.ContainerServerConfig;
import org.martlet.objectserver.server.ObjectServerConfig;
import org.martlet.proxyserver.ProxyServerConfig;

/// The ports that the files of one process ask for, to find those that it would open twice.
final class PortUses {
  private static final Set<String> EVERY_ADDRESS = Set.of("0.0.0.0", "::", "[::]");

  private final List<Use> uses = new ArrayList<>();

  /// @param isShared whether it is opened so that it can be opened again
  private record Use(Path file, String key, String host, int port, boolean isShared) {
    boolean meets(Use other) {
      return port == other.port
          && (host.equals(other.host)
              || EVERY_ADDRESS.contains(host)
              || EVERY_ADDRESS.contains(other.host));
    }
  }

  /// @param config the content of the file
  void add(Path file, Object config) {
    switch (config) {
      case ProxyServerConfig proxy -> addProxy(file, proxy);
      case ObjectServerConfig objects ->
          add(new Use(file, "server.port", objects.http().host(), objects.http().port(), false));
      case ContainerServerConfig listings -> {
        String host = listings.containers().host();
        add(new Use(file, "server.container_port", host, listings.containers().port(), false));
        add(new Use(file, "server.account_port", host, listings.accounts().port(), false));
      }
      default -> {}
    }
  }

  private void addProxy(Path file, ProxyServerConfig proxy) {
    String host = proxy.listen().host();
    boolean shared = proxy.listen().sharedPort();
    add(new Use(file, "listen.bind_port", host, proxy.listen().port(), shared));
    add(new Use(file, "tls.port", host, proxy.tls().port(), shared));
    add(new Use(file, "s3.port", host, proxy.s3().port().orElse(0), shared));
    add(new Use(file, "metrics.bind_port", proxy.metrics().host(), proxy.metrics().port(), shared));
    add(new Use(file, "console.bind_port", proxy.console().host(), proxy.console().port(), shared));
  }

  private void add(Use use) {
    if (use.port != 0) {
      uses.add(use);
    }
  }

  /// @param shared true for those with which the process starts, and answers by chance from either
  ///     server; false for those with which it does not start
  List<String> clashes(boolean shared) {
    List<String> clashes = new ArrayList<>();
    for (int i = 0; i < uses.size(); i++) {
      Use use = uses.get(i);
      uses.subList(0, i).stream()
          .filter(other -> other.meets(use) && (use.isShared && other.isShared) == shared)
          .findFirst()
          .ifPresent(other -> clashes.add(clash(use, other)));
    }
    return clashes;
  }

  private static String clash(Use use, Use other) {
    String elsewhere = other.file.equals(use.file) ? "" : " of " + other.file;
    return "%s: %s is %d, and so is %s%s: give each a port of its own"
        .formatted(use.file, use.key, use.port, other.key, elsewhere);
  }
}
