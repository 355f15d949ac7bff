package org.martlet.jobs.restore;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.Timestamp;

/// The choices that restores have replaced. A name's records keep only its last one.
///
/// - Cost: one small object for each name whose choice was replaced.
record EarlierChoices(RestoreStore store) {

  private static final int MAX = 100;
  private static final Duration KEPT = Duration.ofDays(366);

  /// @param choices oldest first
  record Stored(List<Choice> choices) {}

  /// The last one up to a time.
  Optional<Choice> at(String name, Timestamp time) throws InterruptedException {
    return all(store.choices(name).read())
        .filter(choice -> choice.at().ticks() <= time.ticks())
        .max(Comparator.comparing(Choice::at));
  }

  void add(String name, Choice choice) throws InterruptedException {
    RestoreStore.update(
        store.choices(name).expiring(any -> Optional.of(store.clock().instant().plus(KEPT))),
        old -> {
          List<Choice> all = Stream.concat(all(old), Stream.of(choice)).distinct().toList();
          return Optional.of(new Stored(all.subList(Math.max(0, all.size() - MAX), all.size())));
        });
  }

  private static Stream<Choice> all(Optional<Stored> stored) {
    return stored.stream().flatMap(some -> some.choices.stream());
  }
}
