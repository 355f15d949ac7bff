package org.martlet.e2e.regions;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The connections from one region to the ports of another: delayed, counted, and silent while cut.
final class WideLink implements AutoCloseable {
  private record Packet(byte[] bytes, long dueNanos) {}

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private final Duration oneWay;
  private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicLong bytes = new AtomicLong();
  private volatile CountDownLatch mended = new CountDownLatch(0);

  WideLink(Duration oneWay) {
    this.oneWay = oneWay;
  }

  void forward(String at, String to, int port) throws IOException {
    ServerSocket entrance = new ServerSocket(port, 200, InetAddress.getByName(at));
    sockets.add(entrance);
    start(
        () -> {
          while (!entrance.isClosed()) {
            Socket client = entrance.accept();
            sockets.add(client);
            start(() -> connect(client, to, port));
          }
        });
  }

  private void connect(Socket client, String to, int port)
      throws IOException, InterruptedException {
    try (client;
        Socket server = new Socket(to, port)) {
      start(() -> carry(client, server));
      carry(server, client);
    }
  }

  private void carry(Socket from, Socket to) throws IOException, InterruptedException {
    to.setTcpNoDelay(true);
    BlockingQueue<Packet> flying = new ArrayBlockingQueue<>(256);
    Thread reader = start(() -> read(from, flying));
    try (to) {
      for (Packet packet = flying.take(); packet.bytes.length > 0; packet = flying.take()) {
        TimeUnit.NANOSECONDS.sleep(packet.dueNanos - System.nanoTime());
        mended.await();
        bytes.addAndGet(packet.bytes.length);
        to.getOutputStream().write(packet.bytes);
      }
    } finally {
      reader.interrupt();
    }
  }

  private void read(Socket from, BlockingQueue<Packet> flying)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[1 << 16];
    try {
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        flying.put(new Packet(Arrays.copyOf(buffer, count), System.nanoTime() + oneWay.toNanos()));
      }
    } finally {
      flying.put(new Packet(new byte[0], 0));
    }
  }

  private static Thread start(Work work) {
    return Thread.startVirtualThread(
        () -> {
          try {
            work.run();
          } catch (IOException | InterruptedException e) {
            // One side has closed the connection.
          }
        });
  }

  /// In both directions.
  long bytes() {
    return bytes.get();
  }

  void cut() {
    mended = new CountDownLatch(1);
  }

  void mend() {
    mended.countDown();
  }

  @Override
  public void close() throws IOException {
    mend();
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
