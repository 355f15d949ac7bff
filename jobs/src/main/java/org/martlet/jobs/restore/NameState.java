package org.martlet.jobs.restore;

import java.util.Optional;

/// What a name showed at a time, and what it shows now.
record NameState(String name, Snapshot then, Snapshot now) {

  /// The id of the current version; empty if there is no object.
  String current() {
    return id(now);
  }

  /// What a restore does to the name; empty if it is as it was.
  Optional<RestoreStep> step() {
    RestoreStep step = RestoreStep.of(name, id(now), id(then));
    if (then.isGone()) {
      return Optional.of(step.left(RestoreStep.Outcome.GONE));
    }
    return step.from().equals(step.to()) ? Optional.empty() : Optional.of(step);
  }

  private static String id(Snapshot of) {
    return of.object().map(row -> row.version().toString()).orElse("");
  }
}
