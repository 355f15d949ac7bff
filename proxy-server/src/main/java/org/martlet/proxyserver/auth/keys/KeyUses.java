package org.martlet.proxyserver.auth.keys;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.MoreExecutors;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.martlet.storageservice.container.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records when access keys have signed requests: at a key's first use, and then at most once in
/// [#PRECISION], however many proxies there are. No request waits for that, or fails with it.
///
/// - Bound: one write at a time. As many wait as keys are cached; further uses are not recorded.
/// - Threads: any.
final class KeyUses {
  static final Duration PRECISION = Duration.ofMinutes(15);

  private static final Logger LOG = LoggerFactory.getLogger(KeyUses.class);

  private final KeyStore store;
  private final InstantSource clock;
  private final Executor writer;
  private final Semaphore places;

  /// When each key was created, by its id: an id can be revoked and imported again.
  private final Cache<String, Instant> recorded;

  KeyUses(KeyStore store, int maxKeys, AccessKeys.Environment around) {
    this.store = store;
    this.clock = around.clock();
    this.writer = MoreExecutors.newSequentialExecutor(around.executor());
    this.places = new Semaphore(maxKeys);
    this.recorded =
        CacheBuilder.newBuilder()
            .maximumSize(maxKeys)
            .expireAfterWrite(PRECISION)
            .ticker(around.ticker())
            .build();
  }

  void note(AccessKey key) {
    Instant created = key.created();
    if (created.equals(recorded.getIfPresent(key.id()))
        || created.equals(recorded.asMap().put(key.id(), created))
        || !places.tryAcquire()) {
      return;
    }
    Instant now = clock.instant();
    try {
      writer.execute(() -> write(key, now));
    } catch (RejectedExecutionException stopping) {
      places.release();
    }
  }

  private static boolean isClose(Instant one, Instant other) {
    return Duration.between(one, other).abs().compareTo(PRECISION) < 0;
  }

  private void write(AccessKey key, Instant used) {
    try {
      if (store.lastUse(key).filter(last -> isClose(last, used)).isEmpty()) {
        store.noteUse(key, used);
      }
    } catch (Failure failure) {
      LOG.debug("cannot record the use of the access key {}", key.id(), failure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      places.release();
    }
  }
}
