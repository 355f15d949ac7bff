package org.martlet.replicator.run;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.martlet.common.peer.LocalFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the local data with devices that answer again, and gives them what they lack, without
/// waiting for the current pass.
///
/// - Threads: one calls [#step].
final class CatchUp {
  private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final HoldingWorker worker;
  private final PassWorkers workers;
  private long seenRecoveries;

  /// The devices with which the regular pass was comparing: it may already have passed the data
  /// that they lack.
  private Set<String> left = Set.of();

  CatchUp(HoldingWorker worker, PassWorkers workers) {
    this.worker = worker;
    this.workers = workers;
  }

  boolean hasWork() {
    return !left.isEmpty() || worker.health().recoveries() != seenRecoveries;
  }

  /// Handles the devices that came back since the last call.
  ///
  /// @return when to call again
  Duration step() {
    PeerHealth.Recovered recovered = worker.health().recoveredSince(seenRecoveries);
    seenRecoveries = recovered.mark();
    Set<String> peers = new TreeSet<>(left);
    peers.addAll(recovered.labels());
    left = Set.of();
    if (!peers.isEmpty()) {
      try {
        left =
            worker.passBeside(workers).runFor(device -> peers.contains(PeerHealth.label(device)));
      } catch (LocalFault e) {
        LOG.debug("{} were not caught up, the next pass does it", peers, e);
      }
    }
    return LOOK;
  }
}
