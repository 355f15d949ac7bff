package org.martlet.proxyserver.backfill;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.martlet.proxyserver.service.SmallObjects;
import org.martlet.proxyserver.service.container.Failure;

/// The job's record in the cluster.
///
/// - Errors: a [Failure]. A change may then be stored or not.
/// - Threads: any; blocks.
record JobStore(SmallObjects objects) {
  private static final String NAME = "encrypt";
  private static final int ATTEMPTS = 10;

  Optional<Job> read() throws InterruptedException {
    return objects.read(NAME).map(Job::decode);
  }

  /// @param change gives the new record, or nothing to keep the old one; may be called again
  /// @return the record afterwards
  Optional<Job> update(UnaryOperator<Optional<Job>> change) throws InterruptedException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<byte[]> stored = objects.read(NAME);
      Optional<Job> old = stored.map(Job::decode);
      Optional<Job> next = change.apply(old);
      if (next.isEmpty()) {
        return old;
      }
      if (objects.replace(NAME, stored, next.get().encode(), Optional.empty())) {
        return next;
      }
    }
    throw new Failure(Failure.Kind.UNAVAILABLE);
  }
}
