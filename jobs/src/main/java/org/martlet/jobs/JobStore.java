package org.martlet.jobs;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.StoredDocument;
import org.martlet.storageservice.container.Failure;

/// A job's record in the cluster.
///
/// - Errors: a [Failure]. A change may then be stored or not.
/// - Threads: any; blocks.
///
/// @param expiry of a record whose job is complete now; empty for never
public record JobStore(SmallObjects objects, String name, Supplier<Optional<Instant>> expiry) {
  private static final int ATTEMPTS = 10;

  public Optional<Job> read() throws InterruptedException {
    return document().read();
  }

  /// The worker notices it at its next beat.
  public Optional<Job> stop() throws InterruptedException {
    return update(
        old ->
            old.filter(Job::isRunning)
                .map(job -> job.with(Job.State.STOPPED, "", job.progress().waitingFor(""))));
  }

  /// @param change gives the new record, or nothing to keep the old one; may be called again
  /// @return the record afterwards
  Optional<Job> update(UnaryOperator<Optional<Job>> change) throws InterruptedException {
    return update(document(), change::apply);
  }

  /// The same for a job of any kind.
  public static <J> Optional<J> update(StoredDocument<J> job, StoredDocument.Change<J> change)
      throws InterruptedException {
    return job.update(
        ATTEMPTS, () -> Failure.unavailable("others keep changing the job's record"), change);
  }

  StoredDocument<Job> document() {
    return new StoredDocument<>(objects, name, Job::decode, Job::encode)
        .expiring(job -> job.isComplete() ? expiry.get() : Optional.empty());
  }
}
