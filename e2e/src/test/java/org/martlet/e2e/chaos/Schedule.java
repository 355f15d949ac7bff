package org.martlet.e2e.chaos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.martlet.e2e.chaos.Events.Event;

/// Which faults come in which round: the same for the same seed and the same means.
///
/// A round is a row of steps that ends with at most one lossy fault, since the controller waits
/// until replicas are equal at the end of each round. Most steps break one machine or disk; some
/// break several. At most one change of the rings is in a round, for the same reason.
final class Schedule {
  private static final int SHORTEST = 1_500;
  private static final int SPREAD = 6_000;

  /// Outlasts `node_timeout`.
  private static final int LONGEST = 12_000;

  private static final int LONGEST_IN_TEN = 1;
  private static final int CROWDS_IN_TEN = 3;

  /// So that clients meet an event that was asked for.
  private static final int NAMED = 4_000;

  private final long seed;
  private final int machines;
  private final int mostAway;
  private final List<FaultKind> kinds;

  /// @param present what this host has
  Schedule(long seed, int machines, int mostAway, Set<FaultKind.Need> present) {
    this.seed = seed;
    this.machines = machines;
    this.mostAway = mostAway;
    this.kinds =
        Arrays.stream(FaultKind.values())
            .filter(kind -> kind.comesByLot() && kind.isPossible(present))
            .toList();
  }

  /// Kinds that can come at all.
  List<FaultKind> kinds() {
    return kinds;
  }

  /// @param length of the round in milliseconds, as near as steps come
  List<Step> round(int number, int length) {
    Random random = random(number);
    List<FaultKind> bag = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    if (random.nextInt(3) > 0) {
      steps.add(step(List.of(anywhere(FaultKind.RING)), 0, random));
    }
    int left = length;
    boolean lossComes = random.nextInt(4) > 0;
    while (left > (lossComes ? 2 * SHORTEST : 0)) {
      List<Event> events = random.nextInt(10) < CROWDS_IN_TEN ? crowd(random) : single(bag, random);
      Step step = step(events, length(random), random);
      steps.add(step);
      left -= step.length() + step.rest();
    }
    if (lossComes) {
      List<FaultKind> lossy = kinds.stream().filter(FaultKind::isLossy).toList();
      steps.add(step(List.of(anywhere(lossy.get(random.nextInt(lossy.size())))), NAMED, random));
    }
    return steps;
  }

  /// A round of just these steps.
  List<Step> round(int number, Events events) {
    Random random = random(number);
    return events.steps().stream()
        .map(step -> step(step, step.getFirst().kind() == FaultKind.RING ? 0 : NAMED, random))
        .toList();
  }

  private Random random(int round) {
    // Neighbouring seeds of Random begin with nearly the same numbers.
    return new Random(new SplittableRandom(seed * 1_000_003L + round).nextLong());
  }

  private List<FaultKind> harmless() {
    return kinds.stream().filter(kind -> !kind.isLossy() && kind != FaultKind.RING).toList();
  }

  /// Every harmless kind once before one comes again.
  private List<Event> single(List<FaultKind> bag, Random random) {
    if (bag.isEmpty()) {
      bag.addAll(harmless());
      Collections.shuffle(bag, random);
    }
    return List.of(anywhere(bag.removeLast()));
  }

  /// Several machines at once, each in its own way.
  private List<Event> crowd(Random random) {
    int count = Math.min(mostAway, 2 + random.nextInt(machines - 1));
    List<Event> events = new ArrayList<>();
    for (int machine : shuffledMachines(random).subList(0, count)) {
      List<FaultKind> choice =
          harmless().stream().filter(k -> !k.comesAlone() && k.canStrike(machine)).toList();
      events.add(new Event(choice.get(random.nextInt(choice.size())), OptionalInt.of(machine)));
    }
    return events;
  }

  private static Event anywhere(FaultKind kind) {
    return new Event(kind, OptionalInt.empty());
  }

  /// Gives each event a machine of its own, first those that cannot have every one.
  private Step step(List<Event> events, int length, Random random) {
    List<Integer> free = shuffledMachines(random);
    events.forEach(event -> event.machine().ifPresent(named -> free.remove((Integer) named)));
    List<Fault> faults = new ArrayList<>();
    for (Event event :
        events.stream().sorted(Comparator.comparing(each -> each.kind().canStrike(1))).toList()) {
      Integer machine =
          event
              .machine()
              .orElseGet(
                  () -> free.stream().filter(event.kind()::canStrike).findFirst().orElseThrow());
      free.remove(machine);
      faults.add(new Fault(event.kind(), machine, random.nextLong()));
    }
    return new Step(faults, length, 300 + random.nextInt(1_200));
  }

  private List<Integer> shuffledMachines(Random random) {
    List<Integer> all = new ArrayList<>(IntStream.rangeClosed(1, machines).boxed().toList());
    Collections.shuffle(all, random);
    return all;
  }

  private static int length(Random random) {
    return random.nextInt(10) < LONGEST_IN_TEN ? LONGEST : SHORTEST + random.nextInt(SPREAD);
  }
}
