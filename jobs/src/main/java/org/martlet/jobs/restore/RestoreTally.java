package org.martlet.jobs.restore;

import org.martlet.jobs.restore.RestoreStep.Outcome;

/// Names by their [RestoreStep.Outcome].
public record RestoreTally(
    long examined,
    long reverted,
    long undeleted,
    long hidden,
    long gone,
    long changed,
    long failed) {

  public static final RestoreTally ZERO = new RestoreTally(0, 0, 0, 0, 0, 0, 0);

  public RestoreTally plus(RestorePage page) {
    return new RestoreTally(
        examined + page.examined(),
        reverted + count(page, Outcome.REVERTED),
        undeleted + count(page, Outcome.UNDELETED),
        hidden + count(page, Outcome.HIDDEN),
        gone + count(page, Outcome.GONE),
        changed + count(page, Outcome.CHANGED),
        failed + count(page, Outcome.FAILED));
  }

  public long restored() {
    return reverted + undeleted + hidden;
  }

  public long left() {
    return gone + changed + failed;
  }

  private static long count(RestorePage page, Outcome outcome) {
    return page.steps().stream().filter(step -> step.outcome() == outcome).count();
  }
}
