package org.martlet.launcher.up;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Chooses ports that no other `up` chooses, although the servers open them only seconds later.
///
/// A claim is the UDP port of the same number: the system gives it to one process, and takes it
/// back when that ends.
final class PortClaims implements AutoCloseable {
  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  /// Below the ephemeral ports: the system gives those to other programs in spite of a claim.
  private static final int FIRST = 10_000;

  private static final int COUNT = 4_000;

  private final List<DatagramSocket> claims = new ArrayList<>();

  /// The wanted port if it is free, otherwise another.
  ///
  /// @param wanted 0 for any
  int claim(int wanted) throws IOException {
    if (wanted != 0 && tryClaim(wanted)) {
      return wanted;
    }
    int start = ThreadLocalRandom.current().nextInt(COUNT);
    for (int i = 0; i < COUNT; i++) {
      int port = FIRST + (start + i) % COUNT;
      if (tryClaim(port)) {
        return port;
      }
    }
    throw new BindException("no port from %d to %d is free".formatted(FIRST, FIRST + COUNT - 1));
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
