package org.martlet.containerserver.listing;

import com.google.common.base.Ticker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import org.martlet.common.model.PathHasher;

/// Everything that a listing store needs from outside.
///
/// @param hasher the cluster's
/// @param clock for the clocks that the store makes itself
/// @param ticker for waiting times
/// @param meters receives counts of rows and commits
public record ListingEnvironment(
    PathHasher hasher,
    DigestKey digestKey,
    InstantSource clock,
    Ticker ticker,
    MeterRegistry meters) {
  /// A hasher for one thread.
  public StateHasher stateHasher() {
    return new StateHasher(digestKey, hasher);
  }
}
