package org.martlet.launcher.serve;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.Optional;
import java.util.stream.IntStream;
import org.martlet.control.machine.Network;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves the ports that a command line leaves open out of the way of other servers on the host.
///
/// Seconds pass before the servers listen. So it claims the storage ports with a UDP socket of the
/// first one's number, until it is closed.
final class FreePorts implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FreePorts.class);
  private static final int STORAGE_PORTS = 4;
  private static final int ATTEMPTS = 200;

  private final boolean movesConsole;
  private final boolean movesStorage;
  private Optional<DatagramSocket> claim = Optional.empty();

  FreePorts(boolean movesConsole, boolean movesStorage) {
    this.movesConsole = movesConsole;
    this.movesStorage = movesStorage;
  }

  /// Leaves a port as it is if no other is free: its server then says what is wrong.
  Network applyTo(Network wanted) {
    Network.Ports ports = wanted.ports();
    int console = ports.console();
    if (movesConsole) {
      console = bind(wanted.listen(), console).or(() -> bind(wanted.listen(), 0)).orElse(console);
    }
    int storage = movesStorage ? storage(wanted, console) : ports.storage();
    if (storage != ports.storage()) {
      LOG.warn(
          "the ports from {} are in use: storage takes those from {}, and metrics {}",
          ports.storage(),
          storage,
          storage + STORAGE_PORTS - 1);
    }
    return new Network(
        wanted.address(),
        wanted.listen(),
        new Network.Ports(ports.clients(), console, storage),
        wanted.https());
  }

  private int storage(Network wanted, int console) {
    String host = wanted.storageHost();
    int first = wanted.ports().storage();
    for (int i = 0; i < ATTEMPTS; i++) {
      int port = first + i * STORAGE_PORTS;
      if (IntStream.range(port, port + STORAGE_PORTS)
              .allMatch(
                  one ->
                      one != wanted.ports().clients()
                          && one != console
                          && bind(host, one).isPresent())
          && claim(host, port)) {
        return port;
      }
    }
    return first;
  }

  private boolean claim(String host, int port) {
    try {
      claim = Optional.of(new DatagramSocket(new InetSocketAddress(host, port)));
      return true;
    } catch (SocketException e) {
      return false;
    }
  }

  /// The port, or for 0 the system's choice, if a server could listen there.
  private static Optional<Integer> bind(String host, int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, port));
      return Optional.of(socket.getLocalPort());
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    claim.ifPresent(DatagramSocket::close);
  }
}
