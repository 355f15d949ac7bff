package org.martlet.storageservice.container;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Places for short work, of which only a few may run at once. Each tenant has a queue of its own
/// in front of the common one, so that many requests of one tenant delay another's by a few only.
///
/// - Bounds: a queue exists only while requests wait in it or have a place.
/// - Threads: any; blocks.
public final class SharedPlaces {
  private final Semaphore all;
  private final LoadingCache<String, Semaphore> ofTenants;

  /// @param forEach how many requests of a tenant may have a place or be in the common queue
  public SharedPlaces(int places, int forEach) {
    this.all = new Semaphore(places, true);
    this.ofTenants =
        CacheBuilder.newBuilder()
            .weakValues()
            .build(CacheLoader.from(() -> new Semaphore(forEach, true)));
  }

  /// Waits for a place; empty if none became free in time.
  public Optional<Place> take(String tenant, Duration patience) throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    Semaphore own = ofTenants.getUnchecked(tenant);
    if (!own.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
      return Optional.empty();
    }
    boolean isTaken = false;
    try {
      isTaken = all.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      return isTaken ? Optional.of(new Place(own)) : Optional.empty();
    } finally {
      if (!isTaken) {
        own.release();
      }
    }
  }

  /// A place, to be closed once.
  public final class Place implements AutoCloseable {
    private final Semaphore own;

    private Place(Semaphore own) {
      this.own = own;
    }

    @Override
    public void close() {
      all.release();
      own.release();
    }
  }
}
