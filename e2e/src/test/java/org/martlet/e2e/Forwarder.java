package org.martlet.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.Set;

/// Passes connections on to a server that may get another port when it starts again. While there is
/// no server, or while it is shut, it closes them.
public final class Forwarder implements AutoCloseable {
  private final ServerSocket socket;
  private final Set<Socket> clients = new HashSet<>();
  private volatile InetSocketAddress target;
  private boolean shut;

  /// From any port of the loopback address.
  public Forwarder(int target) throws IOException {
    this(loopback(0), loopback(target));
  }

  public Forwarder(InetSocketAddress at, InetSocketAddress target) throws IOException {
    this.socket = new ServerSocket(at.getPort(), 50, at.getAddress());
    this.target = target;
    Thread.ofVirtual().start(this::accept);
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  public int port() {
    return socket.getLocalPort();
  }

  public void to(int port) {
    this.target = loopback(port);
  }

  /// From now on nothing passes, also not on connections that are open.
  public synchronized void shut() throws IOException {
    shut = true;
    for (Socket client : clients) {
      client.close();
    }
  }

  private synchronized void admit(Socket client) throws IOException {
    clients.removeIf(Socket::isClosed);
    clients.add(client);
    if (shut) {
      client.close();
    }
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        Socket client = socket.accept();
        admit(client);
        Thread.ofVirtual().start(() -> forward(client));
      } catch (IOException e) {
        // The test has ended, or the client has gone.
      }
    }
  }

  private void forward(Socket client) {
    try (client;
        Socket server = new Socket(target.getAddress(), target.getPort())) {
      Thread answers = Thread.ofVirtual().start(() -> copy(server, client));
      copy(client, server);
      answers.join();
    } catch (IOException | InterruptedException e) {
      // The client sees that the connection is closed.
    }
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // Either side has closed it. Then the other one gets to know, too.
    }
    try {
      from.close();
      to.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
