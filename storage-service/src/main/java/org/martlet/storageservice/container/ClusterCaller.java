package org.martlet.storageservice.container;

import java.time.Instant;

/// The cluster as a caller: it has all rights.
///
/// @param transactionId for an exclusive write: differs from those of its rivals
public record ClusterCaller(String transactionId, Instant at) implements Caller {
  @Override
  public void must(Effect effect, ContainerInfo container) {}

  @Override
  public void concerns(int policyIndex) {}
}
