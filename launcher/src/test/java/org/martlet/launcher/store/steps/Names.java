package org.martlet.launcher.store.steps;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.martlet.launcher.store.model.Bucket;
import org.martlet.launcher.store.model.Name;
import org.martlet.launcher.store.world.Trap;

/// Chooses the names of steps. A few are in use, so that steps meet. Now and then one is given up
/// as it is: its last state then meets all later services and faults, and no write hides a damage.
final class Names {
  private static final int MOST_GIVEN_UP = 16;
  private static final int RECENT = 5;

  private final Stage stage;
  private final List<Name> inUse = new ArrayList<>();

  /// All that steps have chosen, the last one first.
  private final SequencedSet<Name> chosen = new LinkedHashSet<>();

  private Name focus;
  private int givenUp;

  Names(Stage stage, Step first) {
    this.stage = stage;
    List<String> keys = List.of("a", "b", "c").subList(0, first.number("keys", 2, 2, 3, 1));
    stage.buckets.used().forEach(bucket -> keys.forEach(key -> inUse.add(bucket.name(key))));
    this.focus = inUse.getFirst();
  }

  List<Name> recent() {
    return chosen.stream().limit(RECENT).toList();
  }

  Name focus() {
    return focus;
  }

  /// Whether a step keeps to the name of the last one.
  boolean stays(Step step) {
    return step.follows() || stage.services.isHeld();
  }

  /// Turns the next steps to the last name of some kind.
  void attend(Predicate<Name> isMeant) {
    focus = chosen.stream().filter(isMeant).findFirst().orElse(focus);
  }

  Name any(Step step, String label) {
    return any(step, label, name -> true);
  }

  /// Mostly that of the last step: most faults need several steps on one name.
  ///
  /// @param isWanted a new step takes such a name if there is one
  Name any(Step step, String label, Predicate<Name> isWanted) {
    if (isWanted.test(focus) && (stays(step) || step.chance(7))) {
      return draw(step, label, List.of(focus));
    }
    List<Name> wanted = (step.chance(2) ? chosen : inUse).stream().filter(isWanted).toList();
    Skipped.unless(!wanted.isEmpty() || !step.chance(9));
    return draw(step, label, wanted.isEmpty() ? inUse : wanted);
  }

  /// Mostly a name with an object.
  Name object(Step step, String label) {
    return any(step, label, name -> !name.mayShow().isEmpty());
  }

  /// One for a new object.
  Name fresh(Step step) {
    if (stays(step)) {
      return any(step, "name");
    }
    if (step.chance(3) && givenUp < MOST_GIVEN_UP) {
      giveUp(focus);
    }
    return draw(step, "name", inUse);
  }

  /// One to which an object can be renamed, mostly in another bucket. Beside trapped work, the
  /// object keeps to where the work has just read.
  Name vacant(Step step, Name from) {
    Optional<Name> behind =
        stage.world.network.trap().flatMap(Trap::listed).flatMap(this::firstVacant);
    if (behind.isPresent() && step.chance(10)) {
      Skipped.unless(behind.get().bucket != from.bucket);
      return draw(step, "to", List.of(behind.get()));
    }
    boolean leaves = stage.services.isHeld() || step.chance(5);
    List<Name> others =
        inUse.stream()
            .filter(
                name ->
                    leaves
                        ? name.bucket != from.bucket && Copies.takesRenames(name.bucket)
                        : name != from)
            .toList();
    List<Name> vacant = others.stream().filter(Name::mayBeAbsent).toList();
    if (vacant.isEmpty() && !others.isEmpty() && step.chance(8)) {
      giveUp(others.getFirst());
      vacant = List.of(inUse.getLast());
    }
    return draw(step, "to", vacant.isEmpty() ? inUse : vacant);
  }

  /// One that is listed before the usual ones.
  private Optional<Name> firstVacant(String listed) {
    Bucket bucket =
        stage.buckets.used().stream()
            .filter(one -> one.name.equals(listed) && Copies.takesRenames(one))
            .findFirst()
            .orElse(focus.bucket);
    return Stream.of("0", "1", "2").map(bucket::name).filter(Name::mayBeAbsent).findFirst();
  }

  private void giveUp(Name name) {
    if (inUse.remove(name)) {
      inUse.add(name.bucket.name("k" + ++givenUp));
    }
  }

  private Name draw(Step step, String label, List<Name> options) {
    String[] path =
        step.draw(
                label,
                Buckets.PLAIN + "/a",
                options.stream().map(name -> name.path().substring(1)).toList())
            .split("/");
    focus = stage.buckets.open(step, path[0]).name(path[1]);
    chosen.addFirst(focus);
    return focus;
  }
}
