package org.martlet.launcher.role;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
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
  private final ConcurrentHashMap<String, Boolean> known = new ConcurrentHashMap<>();
  private volatile Own own;

  /// @param all whether the process listens at every address of the machine
  private record Own(boolean all, Set<InetAddress> addresses) {
    static Own of(String host) throws IOException {
      InetAddress[] listening = InetAddress.getAllByName(host);
      boolean all = Arrays.stream(listening).anyMatch(InetAddress::isAnyLocalAddress);
      return new Own(all, all ? ofMachine() : Set.of(listening));
    }

    private static Set<InetAddress> ofMachine() throws SocketException {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .collect(Collectors.toUnmodifiableSet());
    }

    /// A machine's own name often has the address 127.0.1.1, which no interface lists.
    boolean has(InetAddress address) {
      return addresses.contains(address) || (all && address.isLoopbackAddress());
    }
  }

  /// @param host the address at which the process listens
  /// @throws IOException if the host's name is not known
  public LocalDevices(String host, int port) throws IOException {
    this.host = host;
    this.port = port;
    this.own = Own.of(host);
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

  /// Follows changes of names and of this machine's addresses. If a name cannot be looked up now,
  /// the last result stays. Blocks.
  void refresh() throws IOException {
    own = Own.of(host);
    known.replaceAll(this::isOwn);
  }

  private boolean isOwn(String ip, boolean otherwise) {
    try {
      return Arrays.stream(InetAddress.getAllByName(ip)).anyMatch(own::has);
    } catch (UnknownHostException e) {
      return otherwise;
    }
  }
}
