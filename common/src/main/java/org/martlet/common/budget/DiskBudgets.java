package org.martlet.common.budget;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;

/// The budgets of a process's disks, by the names of their devices. So the objects and the listings
/// of a disk have the same one.
///
/// - Bound: one for each name that a device has had since the start.
/// - Threads: any.
public final class DiskBudgets {
  private final Map<String, DiskBudget> budgets = new ConcurrentHashMap<>();
  private volatile DiskBudget.Shares shares = DiskBudget.Shares.DEFAULT;

  public DiskBudget of(String device) {
    return budgets.computeIfAbsent(
        device, name -> new DiskBudget(DiskBudget.Time.SYSTEM, () -> shares));
  }

  /// See [DiskBudget.Shares].
  public void follow(double least, DoubleSupplier processors) {
    shares = new DiskBudget.Shares(least, processors);
  }
}
