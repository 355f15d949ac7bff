package org.martlet.background;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.martlet.common.mirror.Inflow;
import org.martlet.common.model.Timestamp;
import org.martlet.jobs.wiring.Jobs;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.container.ClusterCaller;
import org.martlet.storageservice.hold.Hold;
import org.martlet.storageservice.wiring.StorageService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops the import or mirror that has kept its bucket's tombstones for too long. It changes only
/// the bucket's settings: the hold ends as any other, when those no longer need it.
///
/// - Source: `docs/adr/0076-holds-have-a-limit.md`.
/// - Errors: a `Failure`.
public record HoldLimit(Duration longest, Supplier<Jobs> jobs) {
  private static final Logger LOG = LoggerFactory.getLogger(HoldLimit.class);

  /// @param now the proven time
  void enforce(Hold hold, Instant now) throws InterruptedException {
    if (hold.kind().equals(Hold.STOPPED)
        || Duration.between(hold.since().toInstant(), now).compareTo(longest) <= 0) {
      return;
    }
    Instant earliest = now.minus(longest);
    StorageService service = jobs.get().service();
    Caller caller = new ClusterCaller("hold-" + UUID.randomUUID(), now);
    switch (hold.kind()) {
      case Hold.SENDING -> jobs.get().mirrors().limit(hold.bucket(), hold.holderName(), earliest);
      case Hold.RECEIVING -> {
        Optional<Inflow> silent = hold.inflowIn(service.containers().known(hold.bucket()));
        if (silent.isPresent()) {
          LOG.warn(
              "dismissing the source {} of {}, which has been incomplete for longer than hold_limit",
              hold.holderName(),
              hold.bucket());
          service.inflows().end(caller, hold.bucket(), silent.get());
        }
      }
      default -> service.imports().limit(caller, hold.bucket(), Timestamp.of(earliest));
    }
  }
}
