package org.martlet.e2e.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.martlet.e2e.Forwarder;

/// On the loopback interface, with a network of its own for replication, which can be shut. What a
/// replica has missed then stays missed, so that a test need not race with its repair.
final class GatedNetwork extends LoopbackNetwork {
  private final List<Forwarder> gates = new ArrayList<>();

  GatedNetwork(int nodes) throws IOException {
    for (int node = 1; node <= nodes; node++) {
      for (String service : ClusterFiles.SERVICES) {
        int port = ports().of(service);
        gates.add(
            new Forwarder(
                new InetSocketAddress(replicationAddress(node), port),
                new InetSocketAddress(address(node), port)));
      }
    }
  }

  @Override
  public String replicationAddress(int member) {
    return "127.0.1." + (member + 1);
  }

  void stopReplication() throws IOException {
    for (Forwarder gate : gates) {
      gate.shut();
    }
  }

  @Override
  public void close() {
    try {
      for (Forwarder gate : gates) {
        gate.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
