package org.martlet.clusterclient.backend;

import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;

/// Decides by the storage policy what becomes of work for which no majority answers, and counts it.
///
/// - Threads: any.
public final class WithoutMajority {
  /// What needed a majority.
  public enum Work {
    READ,
    WRITE,
    /// A write's row in the listing, or a read of a listing.
    LISTING,
    SETTINGS
  }

  private final StoragePolicies policies;
  private final InstantSource clock;
  private final Map<Work, LongAdder> continued = new EnumMap<>(Work.class);
  private final Map<Work, LongAdder> refused = new EnumMap<>(Work.class);
  private volatile Instant lastContinued = Instant.EPOCH;

  public WithoutMajority(StoragePolicies policies, InstantSource clock) {
    this.clock = clock;
    this.policies = policies;
    for (Work work : Work.values()) {
      continued.put(work, new LongAdder());
      refused.put(work, new LongAdder());
    }
  }

  /// The policy that decides for accounts, and for containers whose policy nobody tells.
  public int defaultPolicy() {
    return policies.byDefault().index();
  }

  public boolean isStrong(int policy) {
    return policies.find(policy).orElseGet(policies::byDefault).consistency() == Consistency.STRONG;
  }

  /// Counts one case. If the result is false, the answer must be 503.
  public boolean goesOn(int policy, Work work) {
    boolean goesOn = !isStrong(policy);
    counter(work, goesOn).increment();
    if (goesOn) {
      lastContinued = clock.instant();
    }
    return goesOn;
  }

  /// When work last went on without a majority; the epoch if none has.
  public Instant lastContinued() {
    return lastContinued;
  }

  /// How often [#goesOn] had this result.
  public long count(Work work, boolean wentOn) {
    return counter(work, wentOn).sum();
  }

  private LongAdder counter(Work work, boolean wentOn) {
    return Objects.requireNonNull((wentOn ? continued : refused).get(work));
  }
}
