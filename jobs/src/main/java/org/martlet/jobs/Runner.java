package org.martlet.jobs;

import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.martlet.storageservice.StoredDocument;

/// Gives a process its turns at the stored jobs of one kind: at each that has no worker, or whose
/// heartbeat stands still. It compares no clocks of different machines.
///
/// - Threads: any; [#take] blocks.
public final class Runner {
  public static final Duration BEAT = Duration.ofSeconds(2);

  /// After so long without a heartbeat, a job's worker counts as dead.
  public static final int SILENT_BEATS = 8;

  private static final int MAX_WATCHED = 100_000;

  private record Sight(String worker, long beat, Instant first) {}

  private final InstantSource clock;
  private final Duration beat;
  private final Map<String, Sight> watched =
      CacheBuilder.newBuilder().maximumSize(MAX_WATCHED).<String, Sight>build().asMap();

  /// @param beat between two heartbeats
  public Runner(InstantSource clock, Duration beat) {
    this.clock = clock;
    this.beat = beat;
  }

  /// It takes two looks to see that a worker is dead.
  public boolean isFree(String name, StoredJob job) {
    return job.worker().isEmpty() || standsStill(name, job, beat.multipliedBy(SILENT_BEATS));
  }

  boolean standsStill(String name, StoredJob job, Duration time) {
    Instant now = clock.instant();
    Sight seen = watched.get(name);
    if (seen == null
        || seen.beat != job.beat()
        || !seen.worker.equals(job.worker())
        || now.isBefore(seen.first)) {
      watched.put(name, new Sight(job.worker(), job.beat(), now));
      return false;
    }
    return !now.isBefore(seen.first.plus(time));
  }

  /// Becomes a job's worker.
  ///
  /// @param seen the job that was found free; empty if there was none
  /// @param heldBy gives the job to store, for the name of its worker
  /// @return empty if another process was quicker
  public <J extends StoredJob> Optional<Run<J>> take(
      StoredDocument<J> store, Optional<J> seen, Function<String, J> heldBy)
      throws InterruptedException {
    J taken = heldBy.apply(UUID.randomUUID().toString());
    Optional<J> stored =
        JobStore.update(store, old -> old.equals(seen) ? Optional.of(taken) : Optional.empty());
    watched.remove(store.name());
    return stored.filter(taken::equals).map(job -> new Run<>(store, job, beat));
  }
}
