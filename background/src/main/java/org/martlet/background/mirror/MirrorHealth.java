package org.martlet.background.mirror;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import org.martlet.common.runtime.ExponentialBackoff;
import org.martlet.common.runtime.ExponentialBackoff.Pause;
import org.martlet.storageservice.mirror.Sent;
import org.martlet.storageservice.mirror.Subject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells an outage of a mirror from a few names that fail. Only an outage makes all its changes
/// wait.
///
/// - Threads: any.
final class MirrorHealth {
  /// So many subjects in a row that fail for the first time are an outage.
  static final int OUTAGE = 8;

  private static final Logger LOG = LoggerFactory.getLogger(MirrorHealth.class);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

  /// A failure is forgotten after this time, unless it happens again.
  private static final Duration REMEMBERED = Duration.ofMinutes(1);

  private static final int MAX_KNOWN = 1000;

  /// Hashes of subjects. That they fail again says nothing about the destination.
  private final SequencedSet<Integer> failedBefore = new LinkedHashSet<>();

  private int inARow;
  private Refusal refusal = Refusal.NONE;
  private Pause pause = Pause.NONE;
  private String mirror = "";
  private String problem = "";

  /// Whether the destination has refused the whole mirror since a change last arrived.
  private enum Refusal {
    NONE,
    NEW,
    REPORTED
  }

  synchronized void refused() {
    if (refusal == Refusal.NONE) {
      refusal = Refusal.NEW;
    }
  }

  synchronized boolean hasNewRefusal() {
    return refusal == Refusal.NEW;
  }

  synchronized void reportedRefusal() {
    if (hasNewRefusal()) {
      refusal = Refusal.REPORTED;
    }
  }

  synchronized void failed(Subject subject, String why, Instant now) {
    mirror = subject.bucket() + " to " + subject.mirror().target();
    problem = mirror + ": " + why;
    boolean isKnown = !failedBefore.add(Objects.hash(subject.path(), subject.version()));
    if (failedBefore.size() > MAX_KNOWN) {
      failedBefore.removeFirst();
    }
    if (!isDown() && !isKnown && ++inARow == OUTAGE) {
      LOG.warn("changes wait for the mirror of {}", problem);
    }
    pause = BACKOFF.failed(isRecent(now) ? pause : Pause.NONE, now);
  }

  /// A subject that needed nothing may not have reached the destination. It counts only when
  /// nothing has failed for a while.
  synchronized void worked(Sent sent, Instant now) {
    if (sent.kind() != Sent.Kind.NOTHING || !pause.lasts(now.minus(BACKOFF.longest()))) {
      forget();
    }
  }

  /// Ends any outage.
  synchronized void forget() {
    if (isDown()) {
      LOG.info("changes wait no longer for the mirror of {}", mirror);
      pause = Pause.NONE;
    }
    inARow = 0;
    refusal = Refusal.NONE;
  }

  synchronized boolean isDown() {
    return inARow >= OUTAGE;
  }

  synchronized boolean isPaused(Instant now) {
    return isDown() && BACKOFF.lasts(pause, now);
  }

  /// How long an entry that was left rests.
  synchronized Duration retryAfter(Instant now) {
    return BACKOFF.pause(isRecent(now) ? pause.failures() : 0);
  }

  synchronized Optional<String> problem(Instant now) {
    return isRecent(now) ? Optional.of(problem) : Optional.empty();
  }

  private boolean isRecent(Instant now) {
    return pause.lasts(now.minus(REMEMBERED));
  }
}
