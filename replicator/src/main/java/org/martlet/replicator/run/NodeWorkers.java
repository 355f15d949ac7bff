package org.martlet.replicator.run;

import java.util.concurrent.Semaphore;

/// The [PassWorkers] of a node, for each kind of work. Each kind has its own workers, so that
/// urgent work does not wait for a comparison with a peer that lacks millions of records.
///
/// @param repairs of single records
/// @param catchUps for devices that are back
/// @param handoffs for copies that passes give away
/// @param comparisons of passes, with one peer each
/// @param transfers for pages of fragments. They mostly wait for other disks, so there are twice
///     as many
public record NodeWorkers(
    PassWorkers repairs,
    PassWorkers catchUps,
    PassWorkers handoffs,
    PassWorkers comparisons,
    PassWorkers transfers) {
  /// @param concurrency steps of each kind that run at once
  static NodeWorkers of(int concurrency) {
    return new NodeWorkers(
        workers(concurrency),
        workers(concurrency),
        workers(concurrency),
        workers(concurrency),
        workers(2 * concurrency));
  }

  private static PassWorkers workers(int concurrency) {
    return PassWorkers.of(new Semaphore(concurrency));
  }
}
