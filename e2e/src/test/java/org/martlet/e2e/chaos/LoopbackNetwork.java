package org.martlet.e2e.chaos;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.martlet.e2e.FreePorts;

/// Every member has an address of its own on the loopback interface. Nothing can be cut.
sealed class LoopbackNetwork implements Network permits GatedNetwork {
  private final Ports ports;
  private final Set<Integer> moved = new HashSet<>();

  LoopbackNetwork() throws IOException {
    // A machine needs four in a row for its storage, and one after the proxy's for its console.
    int first = FreePorts.findRow(6);
    this.ports = new Ports(first, first + 1, first + 2, first + 4);
  }

  @Override
  public Ports ports() {
    return ports;
  }

  @Override
  public String address(int member) {
    return (moved.contains(member) ? "127.0.2." : "127.0.0.") + (member + 1);
  }

  @Override
  public List<String> prefix(int member) {
    return List.of();
  }

  @Override
  public void move(int member) {
    if (!moved.remove(member)) {
      moved.add(member);
    }
  }

  @Override
  public void cut(int from, int to) {
    throw new UnsupportedOperationException("the loopback interface cannot be cut");
  }

  @Override
  public void healAllBut(int member) {
    // There never is a cut.
  }

  @Override
  public void close() {
    // The loopback interface stays.
  }
}
