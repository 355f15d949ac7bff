package org.martlet.control.layout;

/// The ports of a machine's storage servers.
public record Ports(int object, int container, int account) {
  public static final Ports USUAL = new Ports(6200, 6201, 6202);

  public Ports {
    for (int port : new int[] {object, container, account}) {
      if (port < 1 || port > 65535) {
        throw new IllegalArgumentException("a port is not in 1..65535: " + port);
      }
    }
  }

  /// The port of the machine's devices in a ring.
  public int of(String ring) {
    return switch (ring) {
      case Layout.ACCOUNT -> account;
      case Layout.CONTAINER -> container;
      default -> object;
    };
  }
}
