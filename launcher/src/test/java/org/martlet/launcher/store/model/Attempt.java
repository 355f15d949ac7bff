package org.martlet.launcher.store.model;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// A change that was asked for. It is entered before its request is sent.
public final class Attempt {
  public enum Outcome {
    ACKNOWLEDGED,
    REFUSED,
    /// "A write that gets 503 may still take effect."
    UNKNOWN
  }

  private static final Instant OPEN = Instant.MAX.minusSeconds(1);

  final Instant from;
  private Instant until;
  private Outcome outcome = Outcome.UNKNOWN;
  private final List<Attempt> doubts = new ArrayList<>();

  public Attempt(Instant from) {
    this(from, OPEN);
  }

  public Attempt(Instant from, Instant until) {
    this.from = from;
    this.until = until;
  }

  /// What has always been so.
  static Attempt origin() {
    Attempt origin = new Attempt(Instant.EPOCH, Instant.EPOCH);
    origin.outcome = Outcome.ACKNOWLEDGED;
    return origin;
  }

  /// A failed write has the clock of its proxy, which may be ahead of later ones.
  public void end(Outcome result, Clocks clocks) {
    outcome = result;
    if (isOpen()) {
      until = clocks.now().plus(clocks.skew().multipliedBy(result == Outcome.UNKNOWN ? 2 : 0));
    }
    doubts.forEach(doubt -> doubt.end(isRefused() ? result : Outcome.UNKNOWN, clocks));
  }

  /// This attempt, or else one that need not have happened even if this is acknowledged.
  public Attempt sureIf(boolean isSure) {
    if (isSure || isRefused()) {
      return this;
    }
    doubts.add(new Attempt(from, until));
    return doubts.getLast();
  }

  void extendTo(Instant later) {
    until = later.isAfter(until) ? later : until;
  }

  Instant until() {
    return until;
  }

  boolean precedes(Attempt other) {
    return until.isBefore(other.from);
  }

  public boolean isOpen() {
    return until.equals(OPEN);
  }

  public boolean isAcknowledged() {
    return outcome == Outcome.ACKNOWLEDGED;
  }

  public boolean isRefused() {
    return outcome == Outcome.REFUSED;
  }

  @Override
  public String toString() {
    return (isOpen() ? "OPEN" : outcome) + " " + from.truncatedTo(ChronoUnit.MILLIS);
  }

  public boolean isYounger(Duration age, Clocks clocks) {
    return from.plus(age).isAfter(clocks.now());
  }
}
