package org.martlet.common.budget;

import java.util.concurrent.CompletableFuture;

/// Makes a budget busy with a client and with steps of repair, none of which ends before this is
/// closed.
public final class BusyDisk implements AutoCloseable {
  private static final int BACKLOG = 8;

  private final DiskBudget budget;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  public BusyDisk(DiskBudget budget) {
    this.budget = budget;
    budget.gate(Priority.CLIENT).pass(closed::thenRun);
    keep();
  }

  /// Replaces the steps that have ceased to wait.
  public boolean keep() {
    while (budget.waiting() < BACKLOG) {
      budget.gate(Priority.REPAIR).pass(closed::thenRun);
    }
    return true;
  }

  @Override
  public void close() {
    closed.complete(null);
  }
}
