package org.martlet.jobs;

import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Buckets or objects that need another look, until that is stored in the cluster. A write waits
/// for the first attempt, which also serves the writes that follow it closely. Requests that fail
/// are repeated.
///
/// - Threads: any; blocks for at most [#PATIENCE]. It has threads only while there are requests.
final class Revisits implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Revisits.class);
  private static final int MAX_BUCKETS = 20_000;
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private record Attempt(long since, Instant began, Thread thread) {}

  /// Stores one request.
  interface Store {
    void revisit(ObjectPath bucket, long since) throws InterruptedException;
  }

  private final Store store;
  private final Duration pause;
  private final Duration lead;
  private final InstantSource clock;
  private final Map<ObjectPath, Attempt> attempts =
      CacheBuilder.newBuilder()
          .maximumSize(MAX_BUCKETS)
          .expireAfterWrite(Duration.ofMinutes(1))
          .<ObjectPath, Attempt>build()
          .asMap();

  /// This object guards these three.
  private final Map<ObjectPath, Long> pending = new HashMap<>();

  private @Nullable Thread thread;
  private boolean isClosed;

  /// @param pause between two attempts
  /// @param lead the walk that a request causes begins later than this
  Revisits(Store store, Duration pause, Duration lead, InstantSource clock) {
    this.store = store;
    this.pause = pause;
    this.lead = lead;
    this.clock = clock;
  }

  /// @param written the second of the version that the walk must find
  /// @param since as in [Job#revisiting]; not after that
  void ask(ObjectPath bucket, long written, long since) {
    Instant now = clock.instant();
    Attempt attempt =
        attempts.compute(
            bucket,
            (same, last) ->
                last != null && serves(last, written, now)
                    ? last
                    : new Attempt(
                        since, now, Thread.startVirtualThread(() -> attempt(bucket, since))));
    try {
      attempt.thread().join(PATIENCE.minus(Duration.between(attempt.began(), now)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean serves(Attempt attempt, long written, Instant now) {
    return attempt.since() <= written
        && Duration.between(attempt.began(), now).abs().compareTo(lead) < 0;
  }

  private void attempt(ObjectPath bucket, long since) {
    try {
      store.revisit(bucket, since);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.debug("cannot store yet that {} needs another walk", bucket, e);
      add(bucket, since);
    }
  }

  private synchronized void add(ObjectPath bucket, long since) {
    if (isClosed || (pending.size() >= MAX_BUCKETS && !pending.containsKey(bucket))) {
      LOG.warn(
          "bodies of {} stay where they are, until 'martlet storage-policy --continue' moves them",
          bucket);
      return;
    }
    pending.merge(bucket, since, Math::min);
    if (thread == null) {
      thread = Thread.ofVirtual().name("revisits").start(this::serve);
    }
  }

  private synchronized Map<ObjectPath, Long> take() {
    Map<ObjectPath, Long> taken = Map.copyOf(pending);
    pending.clear();
    if (taken.isEmpty()) {
      thread = null;
    }
    return taken;
  }

  private void serve() {
    try {
      for (Map<ObjectPath, Long> taken = take(); !taken.isEmpty(); taken = take()) {
        Thread.sleep(pause);
        taken.forEach(this::attempt);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (thread != null) {
      thread.interrupt();
    }
  }
}
