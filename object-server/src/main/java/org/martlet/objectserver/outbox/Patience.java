package org.martlet.objectserver.outbox;

/// Learns how long a container device takes, and so tells a paused device from a busy one.
///
/// A row waits for the running request and then for its own, so it gets twice the longest of the
/// recent requests. That figure at most doubles with each request: one long pause says little about
/// the next request. All times are milliseconds.
///
/// - Threads: not safe.
final class Patience {
  /// What each request leaves of the longest time so far.
  private static final double FADING = 0.95;

  private final long least;
  private final long most;
  private double longest;
  private boolean isRunning;
  private long began;

  Patience(AnswerWait bounds) {
    this.least = bounds.least().toMillis();
    this.most = bounds.most().toMillis();
  }

  void began(long now) {
    isRunning = true;
    began = now;
  }

  void ended(long now) {
    isRunning = false;
    longest = Math.max(longest * FADING, (double) Math.min(now - began, usual()));
  }

  /// How long a row may be waited for; zero if the running request is overdue already.
  long left(long now) {
    long usual = usual();
    return isRunning && now - began > usual ? 0 : usual;
  }

  private long usual() {
    return Math.min(most, Math.max(least, Math.round(2 * longest)));
  }
}
