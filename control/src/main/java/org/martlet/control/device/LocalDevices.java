package org.martlet.control.device;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.common.http.Endpoint;
import org.martlet.common.ring.RingDevice;

/// Finds the devices of a ring that this process serves: those with its port at the address at
/// which it listens. If it listens at all addresses, any address of this machine counts. Names are
/// looked up when they are first needed, and by [#refresh].
///
/// Threads: any.
public final class LocalDevices implements Predicate<RingDevice> {
  private final String host;
  private final int port;
  private final Network network;
  private final ConcurrentHashMap<String, Boolean> known = new ConcurrentHashMap<>();

  private volatile Own own;

  /// What the system says now. Blocks.
  interface Network {
    Network REAL = new Network() {};

    default List<InetAddress> lookUp(String name) throws UnknownHostException {
      return List.of(InetAddress.getAllByName(name));
    }

    default Set<InetAddress> ofMachine() throws SocketException {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .collect(Collectors.toUnmodifiableSet());
    }
  }

  /// @param all whether the process listens at every address of the machine
  private record Own(boolean all, Set<InetAddress> addresses) {
    static Own of(String host, Network network) throws IOException {
      List<InetAddress> listening = network.lookUp(host);
      boolean all = listening.stream().anyMatch(InetAddress::isAnyLocalAddress);
      return new Own(all, all ? network.ofMachine() : Set.copyOf(listening));
    }

    boolean isCutOff() {
      return all
          && addresses.stream()
              .allMatch(one -> one.isLoopbackAddress() || one.isLinkLocalAddress());
    }

    /// A machine's own name often has the address 127.0.1.1, which no interface lists.
    boolean has(InetAddress address) {
      return addresses.contains(address) || (all && address.isLoopbackAddress());
    }
  }

  /// @param host the address at which the process listens
  /// @throws IOException if the host's name is not known
  public LocalDevices(String host, int port) throws IOException {
    this(host, port, Network.REAL);
  }

  LocalDevices(String host, int port, Network network) throws IOException {
    this.host = host;
    this.port = port;
    this.network = network;
    this.own = Own.of(host, network);
  }

  /// Where this machine reaches a service that listens at an address.
  public static Endpoint reachable(String host, int port) {
    return new Endpoint(
        switch (host) {
          case "0.0.0.0" -> "127.0.0.1";
          case "::" -> "::1";
          default -> host;
        },
        port);
  }

  @Override
  public boolean test(RingDevice device) {
    // The name of another machine that no longer exists: certainly not this one.
    return device.port() == port && known.computeIfAbsent(device.ip(), ip -> isOwn(ip, false));
  }

  /// Whether an address is known to be this process's; never blocks.
  public boolean isKnownHere(Endpoint server) {
    return server.port() == port && known.getOrDefault(server.host(), false);
  }

  /// Follows changes of names and of this machine's addresses. If a name cannot be looked up now,
  /// the last result stays. Blocks.
  public void refresh() throws IOException {
    readOwn();
    known.replaceAll(this::isOwn);
  }

  /// A machine that is cut off keeps its addresses: else a link that is down for a moment would
  /// cost the devices their places in the rings.
  private void readOwn() throws IOException {
    Own now = Own.of(host, network);
    if (!now.isCutOff()) {
      own = now;
    }
  }

  private boolean isOwn(String ip, boolean wasOwn) {
    try {
      List<InetAddress> addresses = network.lookUp(ip);
      if (wasOwn && addresses.stream().noneMatch(own::has)) {
        // The machine may have got another address during the lookup.
        readOwn();
      }
      return addresses.stream().anyMatch(own::has);
    } catch (IOException e) {
      return wasOwn;
    }
  }
}
