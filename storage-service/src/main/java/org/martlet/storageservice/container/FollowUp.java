package org.martlet.storageservice.container;

import java.time.Instant;

/// A caller for the further steps of an operation that was already allowed: it has all rights.
public record FollowUp(Caller caller, boolean writesForDeletion) implements Caller {
  public FollowUp(Caller caller) {
    this(caller, caller.writesForDeletion());
  }

  /// For the steps of a deletion.
  public static FollowUp deleting(Caller caller) {
    return new FollowUp(caller, true);
  }

  @Override
  public String transactionId() {
    return caller.transactionId();
  }

  @Override
  public Instant at() {
    return caller.at();
  }

  @Override
  public Origin origin() {
    return caller.origin();
  }

  @Override
  public void must(Effect effect, ContainerInfo container) {}

  @Override
  public boolean setsQuotasOf(String account) {
    return caller.setsQuotasOf(account);
  }

  @Override
  public void concerns(int policyIndex) {}
}
