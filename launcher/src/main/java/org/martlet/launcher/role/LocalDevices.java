package org.martlet.launcher.role;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;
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

  /// For each name of a ring, the addresses by which it is this machine; none if it is another.
  private final ConcurrentHashMap<String, Set<InetAddress>> known = new ConcurrentHashMap<>();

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
    return device.port() == port
        && !known.computeIfAbsent(device.ip(), name -> ownOf(name, Set.of())).isEmpty();
  }

  /// Follows changes of names and of this machine's addresses. If a name cannot be looked up now,
  /// the last result stays. Blocks.
  void refresh() throws IOException {
    own = Own.of(host, network);
    known.replaceAll(this::ownOf);
  }

  /// A name that keeps its address stays this machine's, also while no interface has the address:
  /// else a link that is down for a moment would cost the devices their places in the rings.
  private Set<InetAddress> ownOf(String name, Set<InetAddress> before) {
    try {
      List<InetAddress> addresses = network.lookUp(name);
      if (!before.isEmpty() && Collections.disjoint(addresses, before)) {
        // The machine may have got the new address during the lookup.
        own = Own.of(host, network);
      }
      return addresses.stream()
          .filter(address -> before.contains(address) || own.has(address))
          .collect(Collectors.toUnmodifiableSet());
    } catch (IOException e) {
      return before;
    }
  }
}
