package org.martlet.e2e.chaos;

import com.google.common.base.Enums;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.martlet.e2e.chaos.FaultKind.Need;

/// The steps of every round, as `--events` names them: `KILL:2,READ_ONLY+RESTART,ALL_FULL`.
///
/// @param steps empty if the seed chooses them
record Events(List<List<Event>> steps) {
  static final Events BY_LOT = new Events(List.of());

  /// @param machine empty if the seed chooses it
  record Event(FaultKind kind, OptionalInt machine) {
    @Override
    public String toString() {
      return kind + (machine.isPresent() ? ":" + machine.getAsInt() : "");
    }
  }

  /// @throws IllegalArgumentException with what is wrong
  static Events parse(String text) {
    return new Events(
        Stream.of(text.split(",", -1))
            .map(step -> Stream.of(step.split("\\+", -1)).map(Events::event).toList())
            .toList());
  }

  private static Event event(String text) {
    Matcher parts = Pattern.compile("([A-Z_]+)(?::([0-9]{1,2}))?").matcher(text);
    if (!parts.matches() || !Enums.getIfPresent(FaultKind.class, parts.group(1)).isPresent()) {
      throw new IllegalArgumentException(
          "--events: \"%s\" is not KIND or KIND:MACHINE. The kinds are %s"
              .formatted(text, List.of(FaultKind.values())));
    }
    return new Event(
        FaultKind.valueOf(parts.group(1)),
        parts.group(2) == null
            ? OptionalInt.empty()
            : OptionalInt.of(Integer.parseInt(parts.group(2))));
  }

  /// @throws IllegalArgumentException if they cannot happen to so many machines, or on this host
  void check(int machines, Set<Need> present) {
    for (List<Event> step : steps) {
      long named = step.stream().filter(event -> event.machine().isPresent()).count();
      refuseUnless(
          step.size() <= machines
              && step.stream().flatMapToInt(e -> e.machine().stream()).distinct().count() == named,
          step + ": each fault of a step needs a machine of its own");
      refuseUnless(
          step.size() < machines || step.stream().anyMatch(event -> mayBeFirst(event)),
          step + ": the clock of machine 1 stays right");
      for (Event event : step) {
        FaultKind kind = event.kind();
        int machine = event.machine().orElse(machines);
        refuseUnless(machine >= 1 && machine <= machines, event + ": there is no such machine");
        refuseUnless(kind.canStrike(machine), event + ": the clock of machine 1 stays right");
        refuseUnless(step.size() == 1 || !kind.comesAlone(), kind + " needs a step for itself");
        refuseUnless(
            kind.isPossible(present),
            kind + " is not possible here: it needs root, --namespaces, strace or faketime");
      }
    }
    refuseUnless(
        steps.stream().flatMap(List::stream).filter(event -> event.kind().isLossy()).count() <= 1,
        "two disks that lose data in one round can take acknowledged writes with them");
  }

  private static boolean mayBeFirst(Event event) {
    return event.machine().orElse(1) == 1 && event.kind().canStrike(1);
  }

  private static void refuseUnless(boolean fine, String why) {
    if (!fine) {
      throw new IllegalArgumentException("--events: " + why);
    }
  }

  @Override
  public String toString() {
    return steps.stream()
        .map(step -> step.stream().map(Event::toString).collect(Collectors.joining("+")))
        .collect(Collectors.joining(","));
  }
}
