package org.martlet.replicator.sweep;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.martlet.common.ring.Ring;

/// Makes a [HandoverSummary] for the other servers, while they ask for one.
///
/// - Bound: anybody may ask, so a policy has one lap at a time, and [#PAUSE] after it.
/// - Threads: any; never blocks.
public final class HandoverCollector {
  public static final String PATH = "/recon/martlet/handovers";
  private static final Duration PAUSE = Duration.ofSeconds(30);

  private final SweptCluster cluster;
  private final LongSupplier nanos;
  private final Executor threads;
  private final Map<Integer, Lap> laps = new HashMap<>();
  private final Set<Integer> running = new HashSet<>();

  private record Lap(HandoverSummary summary, long began, long ended) {}

  public HandoverCollector(SweptCluster cluster, LongSupplier nanos, Executor threads) {
    this.cluster = cluster;
    this.nanos = nanos;
    this.threads = threads;
  }

  /// The result of the last lap; empty if there is no such policy. Begins a lap that is due.
  public Optional<HandoverSummary> summary(int policy) {
    return cluster.recordRings().apply(policy).map(rings -> summary(policy, rings.current()));
  }

  private synchronized HandoverSummary summary(int policy, Ring ring) {
    long now = nanos.getAsLong();
    Lap last = laps.get(policy);
    if ((last == null || now - last.ended() >= PAUSE.toNanos()) && running.add(policy)) {
      threads.execute(() -> collect(policy, ring, now));
    }
    return last == null
        ? HandoverSummary.NONE
        : last.summary().aged(Duration.ofNanos(now - last.began()));
  }

  private void collect(int policy, Ring ring, long began) {
    HandoverSummary summary = HandoverSummary.NONE;
    try {
      summary = HandoverSummary.collect(ring, policy, cluster.handovers());
    } finally {
      end(policy, new Lap(summary, began, nanos.getAsLong()));
    }
  }

  private synchronized void end(int policy, Lap lap) {
    laps.put(policy, lap);
    running.remove(policy);
  }
}
