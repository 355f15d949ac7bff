package org.martlet.proxyserver.backfill;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.ObjectPath;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Buckets that need another walk, until that is stored in the cluster. The first request is stored
/// at once, and those that follow within a pause together.
///
/// - Threads: any; never blocks. It has a thread only while there are requests.
final class Revisits implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Revisits.class);
  private static final int MAX_BUCKETS = 20_000;

  /// Stores one request.
  interface Store {
    void revisit(ObjectPath bucket, long since) throws InterruptedException;
  }

  private final Store store;
  private final Duration pause;

  /// This object guards these three.
  private final Map<ObjectPath, Long> pending = new HashMap<>();

  private @Nullable Thread thread;
  private boolean isClosed;

  Revisits(Store store, Duration pause) {
    this.store = store;
    this.pause = pause;
  }

  /// @param since as in [Job#revisiting]
  synchronized void add(ObjectPath bucket, long since) {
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
        for (Map.Entry<ObjectPath, Long> request : taken.entrySet()) {
          try {
            store.revisit(request.getKey(), request.getValue());
          } catch (RuntimeException e) {
            LOG.debug("cannot store yet that {} needs another walk", request.getKey(), e);
            add(request.getKey(), request.getValue());
          }
        }
        Thread.sleep(pause);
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
