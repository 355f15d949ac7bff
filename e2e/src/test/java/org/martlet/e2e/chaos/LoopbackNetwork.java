package org.martlet.e2e.chaos;

import java.io.IOException;
import java.util.List;
import org.martlet.e2e.FreePorts;

/// Every member has an address of its own on the loopback interface. Nothing can be cut.
sealed class LoopbackNetwork implements Network permits GatedNetwork {
  private final Ports ports;

  LoopbackNetwork() throws IOException {
    List<Integer> free = FreePorts.find(4);
    this.ports = new Ports(free.get(0), free.get(1), free.get(2), free.get(3));
  }

  @Override
  public Ports ports() {
    return ports;
  }

  @Override
  public String address(int member) {
    return "127.0.0." + (member + 1);
  }

  @Override
  public List<String> prefix(int member) {
    return List.of();
  }

  @Override
  public boolean canCut() {
    return false;
  }

  @Override
  public void cut(int from, int to) {
    throw new UnsupportedOperationException("the loopback interface cannot be cut");
  }

  @Override
  public void heal() {
    // There never is a cut.
  }

  @Override
  public void close() {
    // The loopback interface stays.
  }
}
