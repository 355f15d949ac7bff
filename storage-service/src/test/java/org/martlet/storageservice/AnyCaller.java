package org.martlet.storageservice;

import java.time.Instant;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;

/// Who may do everything.
public record AnyCaller(String transactionId) implements Caller {
  public AnyCaller() {
    this("tx1");
  }

  @Override
  public Instant at() {
    return Instant.EPOCH;
  }

  @Override
  public void must(Effect effect, ContainerInfo container) {}

  @Override
  public void concerns(int policyIndex) {}
}
