package org.martlet.launcher.store.steps;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Draws the steps of a seed: first its features and its own mix of actions, and then each step.
/// `-Dstore.features=A,B` chooses the features instead.
final class Generator {
  /// Steps that are drawn alike seldom meet. So they mostly follow the life of an object: it is
  /// written and changed, each under another fault, and then some work comes across it.
  private static final List<Action.Role> RHYTHM =
      List.of(
          Action.Role.FAULT,
          Action.Role.WRITE,
          Action.Role.FAULT,
          Action.Role.CHANGE,
          Action.Role.WORK,
          Action.Role.OTHER);

  private static final String GIVEN = System.getProperty("store.features");

  private final Step.Dice dice;
  private final List<Action> urn = new ArrayList<>();
  private final int steps;
  private final Deque<Action> ending = new ArrayDeque<>(List.of(Action.AGE, Action.DELETE_ALL));

  /// How often a step leaves the rhythm.
  private final double disorder;

  private final TrialSchedule trials;
  private final List<Plot> plots;
  private final Deque<Step> plot = new ArrayDeque<>();
  private int beat;
  private Action last;
  private Action rival;

  /// Whether the rival comes between any two requests of the trapped work. That is worth its
  /// steps for renames, each of which moves what the work looks for.
  private boolean isSteady;

  Generator(long seed, int steps) {
    RandomGenerator random = new SplittableRandom(seed);
    this.steps = steps;
    this.dice = new Step.Dice(random, features(random));
    this.trials =
        new TrialSchedule(
            seed, dice.features(), GIVEN == null ? Set.of(Feature.ALWAYS) : dice.features());
    this.disorder = List.of(0.15, 0.15, 0.3, 0.9).get(random.nextInt(4));
    this.plots =
        Stream.of(Plot.values())
            .filter(one -> dice.features().contains(one.feature))
            .filter(
                one ->
                    one != Plot.DUE_VERSION
                        || !Collections.disjoint(
                            dice.features(), Set.of(Feature.VERSIONS, Feature.MIRROR)))
            .toList();
    for (Action action : Action.values()) {
      if (dice.features().contains(action.feature)) {
        urn.addAll(Collections.nCopies(action.weight << random.nextInt(3), action));
      }
    }
  }

  private static Set<Feature> features(RandomGenerator random) {
    Set<Feature> features = EnumSet.of(Feature.ALWAYS);

    double share = 0.08 + 0.2 * random.nextDouble();
    for (Feature feature : Feature.values()) {
      double chance =
          switch (feature) {
            case TRAPS -> 0.7;
            case CUTS, EXPIRY, RULES, MULTIPART, COPIES -> 0.2 + share;
            case SLOW_UPLOADS, VERSIONS, ERASURE -> 0.1 + share;
            default -> share;
          };
      if (GIVEN == null
          ? random.nextDouble() < chance
          : List.of(GIVEN.split(",")).contains(Step.word(feature))) {
        features.add(feature);
      }
    }
    if (!Collections.disjoint(features, Set.of(Feature.LOCKS, Feature.RESTORE))) {
      features.add(Feature.VERSIONS);
    }
    return features;
  }

  /// @param rivals present if the trap holds some work, which then takes turns with other steps
  /// @param isConnected whether all machines are in reach. Trials wait for that, or for the end
  Optional<Step> next(int lines, Optional<Feature> rivals, boolean isConnected) {
    if (lines == 0) {
      return Optional.of(new Step("site", dice));
    }
    int taken = lines - trials.played();
    boolean mayInterrupt = taken > steps || (plot.isEmpty() && rivals.isEmpty() && isConnected);
    return (mayInterrupt ? trials.next((double) taken / steps) : Optional.<Step>empty())
        .or(() -> next(taken, rivals));
  }

  private Optional<Step> next(int taken, Optional<Feature> rivals) {
    if (plot.isEmpty() && rivals.isEmpty() && !plots.isEmpty() && dice.random().nextInt(6) == 0) {
      begin(any(plots));
    }
    if (taken <= steps && !plot.isEmpty()) {
      return Optional.of(plot.remove());
    }
    Action action =
        taken > steps ? ending.poll() : rivals.map(this::besideTrap).orElseGet(this::inRhythm);
    last = action;
    return Optional.ofNullable(action)
        .map(
            one ->
                one == Action.GO_ON && isSteady
                    ? Step.parse("go-on requests=0")
                    : new Step(Step.word(one), dice));
  }

  private void begin(Plot next) {
    rival = null;
    boolean hasName = false;
    for (String line : next.lines) {
      Step guide = Step.parse(line);
      List<Action> actions =
          Stream.of(guide.verb().split("\\|"))
              .map(verb -> Step.constant(Action.class, verb))
              .filter(action -> dice.features().contains(action.feature))
              .toList();
      if (!actions.isEmpty()) {
        Action action = any(actions);
        plot.add(guide.guiding(action, dice, hasName));
        hasName |= action.role == Action.Role.WRITE;
      }
    }
  }

  private Action inRhythm() {
    rival = null;
    if (dice.random().nextDouble() < disorder) {
      return any(urn);
    }
    Action.Role role = RHYTHM.get(beat++ % RHYTHM.size());
    // Rare actions stay rare where their role has no others.
    List<Action> fitting = urn.stream().filter(action -> action.role == role).toList();
    return dice.random().nextInt(20) < fitting.size() ? any(fitting) : inRhythm();
  }

  /// A client mostly keeps doing the same while the trapped work goes on bit by bit.
  private Action besideTrap(Feature rivals) {
    if (rival == null || (!isSteady && dice.random().nextInt(6) == 0)) {
      List<Action> changes =
          urn.stream()
              .filter(
                  action ->
                      action.role == Action.Role.CHANGE
                          || (action == Action.PUT && dice.random().nextInt(3) == 0))
              .toList();
      List<Action> nearest = changes.stream().filter(action -> action.feature == rivals).toList();
      rival = any(nearest.isEmpty() || dice.random().nextInt(3) == 0 ? changes : nearest);
      isSteady = rival == Action.RENAME && rivals == Feature.COPIES;
      return rival;
    }
    isSteady &= dice.random().nextInt(200) > 0;
    if (last != Action.GO_ON && dice.random().nextInt(20) < (isSteady ? 19 : 14)) {
      return Action.GO_ON;
    }
    return isSteady || dice.random().nextInt(3) == 0 ? rival : any(urn);
  }

  private <T> T any(List<T> options) {
    return options.get(dice.random().nextInt(options.size()));
  }
}
