package org.martlet.jobs;

/// What the [Runner] needs of a job of any kind, as it is stored.
public interface StoredJob {
  /// Whether it has work left, and nobody has stopped it.
  boolean isRunning();

  /// A random name of the run that works on it; empty if any process may take it.
  String worker();

  /// Grows with each update, so that other processes see that the worker lives.
  long beat();
}
