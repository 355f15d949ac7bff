package org.martlet.control.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The latest [Progress] that this process has heard of, in memory.
///
/// - Threads: any.
public final class ProgressBoard {
  /// A report comes every few seconds, but servers that hang delay it.
  private static final Duration SILENCE = Duration.ofSeconds(90);

  private Optional<Progress> latest = Optional.empty();
  private Instant heard = Instant.EPOCH;

  /// Of two rivals, the later one is shown, unless only the earlier one still runs.
  synchronized void post(Progress news, Instant now) {
    Progress known = latest(now).orElse(news);
    if (news.startedMillis() >= known.startedMillis() || (runs(news) && !runs(known))) {
      latest = Optional.of(news);
      heard = now;
    }
  }

  public synchronized Optional<Progress> latest(Instant now) {
    boolean silent = heard.plus(SILENCE).isBefore(now);
    return latest.map(
        one ->
            silent && runs(one)
                ? one.stopped("the server or command that took the steps no longer reports")
                : one);
  }

  private static boolean runs(Progress progress) {
    return progress.state() == Progress.State.RUNNING;
  }
}
