package org.martlet.e2e;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/// Ports for servers that start later. Nobody gets them meanwhile by asking for any port: Linux
/// then gives those from 32768 on.
public final class FreePorts {
  private static final int FIRST = 15_000;
  private static final int END = 32_768;

  /// Their servers may be down for a moment. Nobody probes them any more, which would take them
  /// from a server that is starting.
  private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

  private FreePorts() {}

  /// Ports that nobody listens on, on any address.
  public static List<Integer> find(int count) throws IOException {
    Set<Integer> ports = new LinkedHashSet<>();
    while (ports.size() < count) {
      int port = ThreadLocalRandom.current().nextInt(FIRST, END);
      if (GIVEN.add(port) && isFree(port)) {
        ports.add(port);
      }
    }
    return List.copyOf(ports);
  }

  /// The first of so many such ports in a row.
  public static int findRow(int count) throws IOException {
    int first = find(1).getFirst();
    for (int port = first + 1; port < first + count; port++) {
      if (port >= END || !GIVEN.add(port) || !isFree(port)) {
        return findRow(count);
      }
    }
    return first;
  }

  private static boolean isFree(int port) throws IOException {
    try (ServerSocket probe = new ServerSocket(port)) {
      return probe.isBound();
    } catch (BindException e) {
      return false;
    }
  }
}
