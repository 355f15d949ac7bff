package org.martlet.control.machine;

import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;
import org.martlet.common.http.Endpoint;

/// Where a machine listens, and how others reach it.
///
/// @param address for other machines, as in the rings: an IP address or a host name
/// @param listen the address of the ports for clients and the console
/// @param https at the port for clients
public record Network(String address, String listen, Ports ports, Https https) {
  public static final String LOOPBACK = "127.0.0.1";
  public static final String EVERYWHERE = "0.0.0.0";

  /// A machine that serves clients, and that no other machine knows.
  public static final Network ALONE = new Network(LOOPBACK, EVERYWHERE, Ports.USUAL, Https.OFF);

  private static final Pattern HOST_NAME =
      Pattern.compile("(?=.{1,253}$)(?![0-9.]+$)[\\w-]+(\\.[\\w-]+)*\\.?");

  public Network {
    checkHost(address);
    checkHost(listen);
    if (isEverywhere(address)) {
      throw new IllegalArgumentException(
          "other machines cannot reach this one at " + address + ": give one of its own addresses");
    }
  }

  /// Whether clients use HTTPS.
  public enum Https {
    OFF,
    /// Plain HTTP is accepted at the same port.
    OFFERED,
    REQUIRED
  }

  /// @param storage the first of four: objects, containers, accounts, metrics
  public record Ports(int clients, int console, int storage) {
    public static final Ports USUAL = new Ports(8080, 8090, 6200);

    public Ports {
      for (int port : new int[] {clients, console, storage, storage + 3}) {
        if (port < 1 || port > 65_535) {
          throw new IllegalArgumentException("a port is not in 1..65535: " + port);
        }
      }
      if (clients == console || isStorage(clients, storage) || isStorage(console, storage)) {
        throw new IllegalArgumentException(
            "the ports overlap: %d for clients, %d for the console, %d to %d for storage"
                .formatted(clients, console, storage, storage + 3));
      }
    }

    private static boolean isStorage(int port, int first) {
      return port >= first && port <= first + 3;
    }

    public int of(RingKind ring) {
      return switch (ring) {
        case OBJECT -> storage;
        case CONTAINER -> storage + 1;
        case ACCOUNT -> storage + 2;
      };
    }

    /// Plain HTTP, only for this machine: `/metrics`, `/ready` and `/healthcheck`.
    public int metrics() {
      return storage + 3;
    }
  }

  public Network at(String other) {
    return new Network(other, listen, ports, https);
  }

  /// At another address, at which it also listens if it has listened at only the old one.
  public Network movedTo(String other) {
    return new Network(other, listen.equals(address) ? other : listen, ports, https);
  }

  public Network with(Https other) {
    return new Network(address, listen, ports, other);
  }

  /// The storage server of a ring.
  public Endpoint storage(RingKind ring) {
    return new Endpoint(address, ports.of(ring));
  }

  /// The proxy, for other machines and for commands.
  public Endpoint proxy() {
    return new Endpoint(
        isEverywhere(listen) ? address : listen, ports.clients(), https == Https.OFF);
  }

  /// Whether other machines reach both at the same endpoints.
  public boolean isKnownAs(Network other) {
    return storage(RingKind.OBJECT).equals(other.storage(RingKind.OBJECT))
        && proxy().equals(other.proxy());
  }

  /// The URL of the APIs.
  public String url() {
    return url(https != Https.OFF, listen, ports.clients());
  }

  /// The URL of the web console, which needs HTTPS if other machines can reach it.
  public String consoleUrl() {
    return url(https != Https.OFF || !isLoopback(listen), listen, ports.console());
  }

  /// The URL of a port that listens at a host, which may stand for all addresses.
  public String url(boolean secure, String host, int port) {
    return (secure ? "https://" : "http://")
        + new Endpoint(isEverywhere(host) ? address : host, port);
  }

  /// Where the storage servers listen. A name may have no address yet, or another one tomorrow.
  public String storageHost() {
    if (isIp(address)) {
      return address;
    }
    return isLoopback(address) ? LOOPBACK : EVERYWHERE;
  }

  /// Several machines on one host differ by their loopback addresses.
  String metricsHost() {
    return isLoopback(address) ? storageHost() : LOOPBACK;
  }

  /// Whether a host is an IP address, not a name.
  public static boolean isIp(String host) {
    return literal(host).isPresent();
  }

  /// Whether only this machine can reach a host. Asks no name server.
  public static boolean isLoopback(String host) {
    return literal(host).map(InetAddress::isLoopbackAddress).orElse(host.equals("localhost"));
  }

  /// Whether a host stands for all addresses of the machine.
  public static boolean isEverywhere(String host) {
    return literal(host).filter(InetAddress::isAnyLocalAddress).isPresent();
  }

  private static Optional<InetAddress> literal(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// @throws IllegalArgumentException if it is neither an IP address nor a host name
  public static void checkHost(String host) {
    // Java also reads short forms such as 10.0.1, which are mostly slips.
    boolean whole = host.contains(":") ? !host.startsWith("[") : host.split("\\.", -1).length == 4;
    if (!(whole && literal(host).isPresent()) && !HOST_NAME.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "\"" + host + "\" is not an IP address or a host name; write it without scheme and port");
    }
  }
}
