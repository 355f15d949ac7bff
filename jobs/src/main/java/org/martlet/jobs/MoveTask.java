package org.martlet.jobs;

import org.martlet.common.peer.Budget;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.storageservice.object.Mover;

/// Brings each body to the policy where it belongs now.
record MoveTask(Mover mover, StoragePolicies policies) implements Task {
  static final String NAME = "move-bodies";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Progress.Amount rewrite(Catalog.Entry entry, Job.Order order, int pass, Budget budget)
      throws InterruptedException {
    Mover.Result result = mover.settle(entry.path(), entry.version(), budget);
    if (result == Mover.Result.DEVICES_AWAY) {
      throw new Passes.Pause("Too few devices can take fragments. See 'martlet status'.");
    }
    return result == Mover.Result.MOVED ? Progress.Amount.of(entry) : Progress.Amount.ZERO;
  }

  /// A small body lies apart from its record only if `replicate_below` was lower once, so one look
  /// at it is enough. Encryption adds less than the margin.
  @Override
  public boolean skips(Catalog.Entry entry, Job.Order order, int pass) {
    long most = entry.bytes() + entry.bytes() / 64 + 1024;
    return (pass > 1 || order.since() > 1)
        && policies.all().stream().allMatch(policy -> most < policy.replicateBelow());
  }

  @Override
  public boolean retries() {
    return true;
  }
}
