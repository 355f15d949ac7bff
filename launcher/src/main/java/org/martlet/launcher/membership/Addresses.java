package org.martlet.launcher.membership;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.Endpoint;
import org.martlet.control.machine.Network;
import org.martlet.control.machine.RingKind;
import org.martlet.control.operator.UserMistake;

/// Finds and checks the addresses of machines.
final class Addresses {
  private static final int USUAL_PORT = Network.Ports.USUAL.storage();
  private static final int CONNECT_MILLIS = 2000;

  /// `HOST` or `[IPV6]`, each with an optional port.
  private static final Pattern WITH_PORT =
      Pattern.compile("(?:([^:\\[\\]]+)|\\[([^\\[\\]]+)])(?::(\\d{1,5}))?");

  private Addresses() {}

  /// Reads the address of a machine of a cluster.
  ///
  /// @throws UserMistake without the text, which may be a token in the wrong place
  static Endpoint member(String text) {
    Matcher parts = WITH_PORT.matcher(text.strip());
    try {
      Endpoint member =
          parts.matches()
              ? new Endpoint(
                  parts.group(parts.group(1) == null ? 2 : 1),
                  parts.group(3) == null ? USUAL_PORT : Integer.parseInt(parts.group(3)))
              : new Endpoint(text.strip(), USUAL_PORT);
      Network.checkHost(member.host());
      return member;
    } catch (IllegalArgumentException e) {
      throw new UserMistake(
          "a machine's address is HOST or HOST:STORAGE_PORT, such as 10.0.0.11, without a scheme");
    }
  }

  /// What [#member] reads.
  static String text(Endpoint member) {
    return member.port() == USUAL_PORT ? member.host() : member.toString();
  }

  /// The only address of this machine that others may reach.
  ///
  /// @throws UserMistake if there are several, or none
  static String onlyOwn() throws SocketException {
    List<InetAddress> all = new ArrayList<>();
    for (NetworkInterface card : NetworkInterface.networkInterfaces().toList()) {
      if (card.isUp()) {
        card.inetAddresses().forEach(all::add);
      }
    }
    return only(all);
  }

  static String only(List<InetAddress> all) {
    List<InetAddress> usable =
        all.stream().filter(one -> !one.isLoopbackAddress() && !one.isLinkLocalAddress()).toList();
    boolean hasIpv4 = usable.stream().anyMatch(Inet4Address.class::isInstance);
    List<String> found =
        usable.stream()
            .filter(one -> !hasIpv4 || one instanceof Inet4Address)
            .map(Addresses::withoutScope)
            .sorted()
            .toList();
    if (found.size() != 1) {
      throw new UserMistake(
          "say with --address where the other machines reach this one: it has "
              + (found.isEmpty() ? "no network" : String.join(", ", found)));
    }
    return found.getFirst();
  }

  /// The address from which this machine reaches another. Sends nothing.
  static String ownTowards(Endpoint other) throws IOException {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(other.host(), other.port()));
      return withoutScope(socket.getLocalAddress());
    }
  }

  private static String withoutScope(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }

  /// Finds slips before an address gets into the cluster's record.
  ///
  /// @param mayBeUnknown whether a host name may get its address only later, as that of a pod does
  /// @throws UserMistake if an address is another machine's, or nobody's
  static void checkOwn(Network network, boolean mayBeUnknown) {
    String address = network.address();
    if (Network.isIp(address) && !canListen(address, 0)) {
      throw new UserMistake(
          address + " is not an address of this machine: give one of its own with --address");
    }
    if (!mayBeUnknown && new InetSocketAddress(address, 0).isUnresolved()) {
      throw new UserMistake("there is no address for the name " + address);
    }
    if (!canListen(network.listen(), 0)) {
      throw new UserMistake(network.listen() + " of --listen is not an address of this machine");
    }
  }

  /// Whether an address, or that of a name, is one of this machine's.
  static boolean isOwn(String host) {
    return canListen(host, 0);
  }

  /// The machine's server must not run.
  ///
  /// @throws UserMistake if a port is taken, or the machine's name is that of another server
  static void checkFree(Network network) {
    for (RingKind kind : RingKind.values()) {
      checkFree(network.storageHost(), network.ports().of(kind), "--storage-port");
    }
    checkFree(network.listen(), network.ports().clients(), "--port");
    checkFree(network.listen(), network.ports().console(), "--console-port");
    Endpoint storage = network.storage(RingKind.OBJECT);
    if (!Network.isIp(storage.host()) && answers(storage)) {
      throw new UserMistake(
          "another server answers at %s: give this machine's own name with --address"
              .formatted(storage));
    }
  }

  private static boolean answers(Endpoint server) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.host(), server.port()), CONNECT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static void checkFree(String host, int port, String option) {
    if (!canListen(host, port)) {
      throw new UserMistake(
          "cannot listen at %s: stop the program that uses this port, or choose another with %s"
              .formatted(new Endpoint(host, port), option));
    }
  }

  private static boolean canListen(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(host, port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
