package org.martlet.containerserver.server.report;

import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.containerserver.listing.ListingState;
import org.martlet.containerserver.listing.row.DueReport;
import org.martlet.containerserver.listing.row.ListingInfo;

/// Decides about live rows in a container whose deletion is final.
///
/// Such a row belongs to a write that lost against the deletion, and its proxy takes it back. But
/// under `available`, a write may also have been acknowledged without its row. There, a row
/// that stays brings the container back.
///
/// - Threads: any.
public final class LateRows {
  /// How long a proxy has to take a write back.
  static final Duration GRACE = Duration.ofSeconds(10);

  private final StoragePolicies policies;
  private final InstantSource clock;

  public LateRows(StoragePolicies policies, InstantSource clock) {
    this.policies = policies;
    this.clock = clock;
  }

  /// Whether the container is deleted although it has rows that may have been acknowledged.
  public boolean areHiddenIn(ListingState state) {
    @Nullable ListingInfo info = state.info();
    if (info == null || state.exists() || state.totals().all().rows() == 0) {
      return false;
    }
    return isAvailable(info.policy())
        || state.totals().byPolicy().entrySet().stream()
            .anyMatch(of -> of.getValue().rows() > 0 && isAvailable(of.getKey()));
  }

  private boolean isAvailable(int policy) {
    return policies.find(policy).orElseGet(policies::byDefault).consistency()
        == Consistency.AVAILABLE;
  }

  /// Whether the rows have stayed, given the mark of the container's last change.
  boolean haveStayed(DueReport mark) {
    return !clock.instant().isBefore(mark.since().toInstant().plus(GRACE));
  }
}
