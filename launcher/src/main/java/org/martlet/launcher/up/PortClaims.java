package org.martlet.launcher.up;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/// Chooses ports that no other `up` chooses, although the servers open them only seconds later.
///
/// A claim is the UDP port of the same number: the system gives it to one process, and takes it
/// back when that ends.
final class PortClaims implements AutoCloseable {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private final List<DatagramSocket> claims = new ArrayList<>();

  /// The wanted port if it is free, otherwise one from the system.
  ///
  /// @param wanted 0 for any
  int claim(int wanted) throws IOException {
    int port = wanted;
    while (port == 0 || !tryClaim(port)) {
      try (ServerSocket any = new ServerSocket(0, 1, HERE)) {
        port = any.getLocalPort();
      }
    }
    return port;
  }

  /// The claim comes first: a probe of a port that is another's would disturb its server.
  private boolean tryClaim(int port) throws IOException {
    InetSocketAddress address = new InetSocketAddress(HERE, port);
    DatagramSocket claim = new DatagramSocket(null);
    try (ServerSocket probe = new ServerSocket()) {
      claim.bind(address);
      probe.setReuseAddress(true);
      probe.bind(address);
      claims.add(claim);
      return true;
    } catch (BindException e) {
      claim.close();
      return false;
    }
  }

  @Override
  public void close() {
    claims.forEach(DatagramSocket::close);
  }
}
