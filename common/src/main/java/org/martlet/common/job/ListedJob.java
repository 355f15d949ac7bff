package org.martlet.common.job;

/// A job or a service, as operators see and steer it. Callers steer only what [#status] offers.
///
/// - Threads: any; only the steering of a stored job blocks.
public interface ListedJob {
  JobStatus status();

  default void pause() throws InterruptedException {
    throw new UnsupportedOperationException();
  }

  default void resume() throws InterruptedException {
    throw new UnsupportedOperationException();
  }

  /// @param rate has the same limits as that of the status
  default void limit(Rate rate) throws InterruptedException {
    throw new UnsupportedOperationException();
  }
}
