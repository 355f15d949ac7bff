package org.martlet.launcher.store.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// Spreads the trials of a seed among its other steps, in a random order. It has dice of its own,
/// so a new trial does not change how the other steps are drawn.
final class TrialSchedule {
  private static final int SHARES = 3;

  private final Step.Dice dice;
  private final List<SafeguardTrial> left = new ArrayList<>();
  private final int total;

  /// A seed plays a share of the trials, so that any three seeds in a row play all.
  ///
  /// @param wanted it also plays the trials of these features
  TrialSchedule(long seed, Set<Feature> features, Set<Feature> wanted) {
    this.dice = new Step.Dice(new SplittableRandom(~seed), features);
    for (SafeguardTrial trial : SafeguardTrial.values()) {
      if (wanted.contains(trial.feature) || (trial.ordinal() + seed) % SHARES == 0) {
        left.add(trial);
      }
    }
    Collections.shuffle(left, dice.random());

    this.total = left.size();
  }

  int played() {
    return total - left.size();
  }

  /// Returns a trial if fewer have been played than this part of the seed calls for.
  Optional<Step> next(double progress) {
    if (left.isEmpty() || played() >= progress * total) {
      return Optional.empty();
    }
    Step line = Step.parse("trial of=" + Step.word(left.removeLast()));
    return Optional.of(line.guiding(Action.TRIAL, dice, false));
  }
}
