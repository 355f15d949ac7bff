package org.martlet.launcher.store.steps;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One line of a script, such as `put key=b expires=5m`.
///
/// An action asks its step for each choice. A new step draws it and notes it. One that was read
/// from a script gives what is noted, or else the first option, which is the plainest.
public final class Step {
  /// @param features the options of all others are left out
  public record Dice(RandomGenerator random, Set<Feature> features) {}

  static final String NO = "no";

  private final String verb;
  private final Map<String, String> choices = new LinkedHashMap<>();
  private final Set<String> asked = new HashSet<>();
  private final Dice dice;
  private Map<String, String> guide = Map.of();
  private boolean follows;

  Step(String verb, Dice dice) {
    this.verb = verb;
    this.dice = dice;
  }

  public static Step parse(String line) {
    String[] words = line.strip().split(" +");
    Step step = new Step(words[0], null);
    Stream.of(words)
        .skip(1)
        .map(word -> word.split("=", 2))
        .forEach(pair -> step.choices.put(pair[0], pair[1]));
    return step;
  }

  /// A new step that takes the options of this line of a [Plot], where it has any.
  Step guiding(Action action, Dice seeded, boolean keepsName) {
    Step step = new Step(word(action), seeded);
    step.guide = choices;
    step.follows = keepsName;
    return step;
  }

  /// Whether it should take the name of the step before.
  boolean follows() {
    return follows;
  }

  String verb() {
    return verb;
  }

  boolean has(Feature feature) {
    return dice == null || dice.features.contains(feature);
  }

  /// @param plain what a script means if it says nothing
  String draw(String name, String plain, List<String> options) {
    if (dice != null && asked.add(name) && !options.isEmpty()) {
      List<String> left = guide.containsKey(name) ? List.of(guide.get(name).split("\\|")) : options;
      choices.put(name, left.get(dice.random.nextInt(left.size())));
      choices.remove(name, plain);
    }
    return choices.getOrDefault(name, plain);
  }

  /// An option that is repeated is drawn more often.
  String pick(String name, String... options) {
    return draw(name, options[0], List.of(options));
  }

  /// One of the options in so many of ten steps, if the seed has the feature.
  Optional<String> maybe(Feature feature, int ofTen, String name, String... options) {
    boolean isDrawn =
        dice != null && has(feature) && chance(ofTen > 0 && guide.containsKey(name) ? 10 : ofTen);
    return Optional.of(draw(name, NO, isDrawn ? List.of(options) : List.of()))
        .filter(choice -> !choice.equals(NO));
  }

  boolean flag(Feature feature, int ofTen, String name) {
    return maybe(feature, ofTen, name, "yes").isPresent();
  }

  /// In so many of ten new steps. Scripts do not note it, so it may only guide other choices.
  boolean chance(int ofTen) {
    return dice != null && dice.random.nextInt(10) < ofTen;
  }

  int number(String name, int... options) {
    return Integer.parseInt(
        pick(name, IntStream.of(options).mapToObj(Integer::toString).toArray(String[]::new)));
  }

  /// One of some things, which scripts count from 1.
  <T> T oneOf(String name, List<T> things) {
    return things.get(
        (number(name, IntStream.rangeClosed(1, things.size()).toArray()) - 1) % things.size());
  }

  static Duration duration(String text) {
    return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static <E extends Enum<E>> E constant(Class<E> type, String word) {
    return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  @Override
  public String toString() {
    return verb
        + choices.entrySet().stream().map(choice -> " " + choice).collect(Collectors.joining());
  }
}
