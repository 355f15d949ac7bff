package org.martlet.replicator.run;

/// Counts the damaged records of a device of which no primary had a good copy.
///
/// - Threads: any; does not block.
final class LossCounts {
  /// @param recorded how many of all have left a record in their place
  record Totals(long all, long recorded) {}

  private Totals totals = new Totals(0, 0);

  synchronized void add(boolean recorded) {
    totals = new Totals(totals.all() + 1, totals.recorded() + (recorded ? 1 : 0));
  }

  synchronized Totals totals() {
    return totals;
  }
}
