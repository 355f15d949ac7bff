package org.martlet.objectserver.server.device;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.DropResult;
import org.martlet.objectserver.store.StoreFault;

/// The coded bodies that one device keeps because a replica of their record relies on them. Unlike
/// a reader's hold, a pin outlasts the sweeper's orders, and excludes a drop that has begun.
///
/// - Bound: [#LIMIT] bodies. Beyond that, all count as pinned.
/// - Threads: any; does not block.
public final class BodyPins {
  private static final int LIMIT = 20_000;

  /// An empty key stands for all bodies.
  private final Cache<Optional<BodyName>, Boolean> pinned;

  private final Multiset<BodyName> dropping = HashMultiset.create();

  public BodyPins(Ticker ticker, Duration life) {
    this.pinned =
        CacheBuilder.newBuilder().concurrencyLevel(1).ticker(ticker).expireAfterWrite(life).build();
  }

  /// @return false if the body is being dropped
  public synchronized boolean pin(BodyName body) {
    pinned.cleanUp();
    pinned.put(pinned.size() < LIMIT ? Optional.of(body) : Optional.empty(), true);
    return !dropping.contains(body);
  }

  /// Runs the drop of a fragment, unless its body is pinned.
  public CompletableFuture<DropResult> unlessPinned(BodyName body, Drop drop) throws StoreFault {
    if (!begin(body)) {
      return CompletableFuture.completedFuture(DropResult.KEPT);
    }
    try {
      return drop.submit().whenComplete((result, failure) -> end(body));
    } catch (StoreFault | RuntimeException e) {
      end(body);
      throw e;
    }
  }

  public interface Drop {
    CompletableFuture<DropResult> submit() throws StoreFault;
  }

  private synchronized boolean begin(BodyName body) {
    return pinned.getAllPresent(List.of(Optional.of(body), Optional.empty())).isEmpty()
        && dropping.add(body);
  }

  private synchronized void end(BodyName body) {
    dropping.remove(body);
  }
}
