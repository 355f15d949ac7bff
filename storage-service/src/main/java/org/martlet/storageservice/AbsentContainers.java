package org.martlet.storageservice;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Containers;

/// Tells which of the cluster's own containers do not exist, since their feature was never used.
/// A process that serves all listings asks itself for that only after one of them has changed.
///
/// - Invariant: the answer is as current as that of a request. Whoever stores an object makes its
///   container first, and that changes the state of the listings before it is acknowledged.
/// - Errors: a `Failure` if too few servers answer.
/// - Threads: any; blocks.
public final class AbsentContainers implements Predicate<ObjectPath> {
  private static final int MAX_KNOWN = 100;

  private final Containers containers;
  private final Supplier<Optional<Object>> listings;
  private final Cache<ObjectPath, Object> absentIn =
      CacheBuilder.newBuilder().maximumSize(MAX_KNOWN).build();

  /// @param listings their state; empty if it is not known
  public AbsentContainers(Containers containers, Supplier<Optional<Object>> listings) {
    this.containers = containers;
    this.listings = listings;
  }

  /// Without a known state it is false, and so it is where an absence needs no majority.
  @Override
  public boolean test(ObjectPath container) {
    Object state = listings.get().orElse(null);
    if (state == null || !containers.areOwnStrong()) {
      return false;
    }
    if (state.equals(absentIn.getIfPresent(container))) {
      return true;
    }
    if (containers.info(container).exists()) {
      absentIn.invalidate(container);
      return false;
    }
    absentIn.put(container, state);
    return true;
  }
}
