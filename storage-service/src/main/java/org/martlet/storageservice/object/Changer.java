package org.martlet.storageservice.object;

import java.time.Instant;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;

/// A caller who reads an object only to change it. Each object on the way, also the target of a
/// link, needs the right to that change: who may not change it learns nothing about it.
record Changer(Caller caller, Effect change) implements Caller {
  @Override
  public String transactionId() {
    return caller.transactionId();
  }

  @Override
  public Instant at() {
    return caller.at();
  }

  @Override
  public void must(Effect reading, ContainerInfo container) {
    caller.must(change.at(reading.path()), container);
  }

  @Override
  public void concerns(int policyIndex) {}

  @Override
  public boolean needsTags(ContainerInfo container) {
    return caller.needsTags(container);
  }
}
