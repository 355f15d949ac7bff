package org.martlet.containerserver.server;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import org.martlet.common.budget.DiskBudgets;
import org.martlet.common.disk.Disk;
import org.martlet.common.kv.KeyValueOpener;

/// Everything that a server needs from outside.
///
/// @param databases opens listing databases
/// @param clock for clocks that other servers see
/// @param ticker for waiting times
public record ListingServerEnvironment(
    Disk disk,
    KeyValueOpener databases,
    InstantSource clock,
    Ticker ticker,
    MeterRegistry meters,
    DiskBudgets budgets) {
  /// For disks that nobody else in this process uses.
  public ListingServerEnvironment(
      Disk disk,
      KeyValueOpener databases,
      InstantSource clock,
      Ticker ticker,
      MeterRegistry meters) {
    this(disk, databases, clock, ticker, meters, new DiskBudgets());
  }
}
