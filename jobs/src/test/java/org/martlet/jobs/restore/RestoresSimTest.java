package org.martlet.jobs.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.common.runtime.Seeds;
import org.martlet.storageservice.container.Failure;

/// Random writes, removals, restores and undos, with kills and lost responses. The model is a copy
/// of what the bucket has shown after each of them.
@Tag("short")
@Tag("simulations")
class RestoresSimTest {

  private static final List<String> NAMES = List.of("a", "a/1", "a/2", "a/b/3", "ab", "c/4", "d");

  private record Moment(Instant time, Map<String, String> shown) {}

  private record Done(int number, Map<String, String> before, Map<String, String> after) {}

  static LongStream seeds() {
    return LongStream.of(Seeds.from(1, 6, 200));
  }

  private final RestoreWorld world = new RestoreWorld();
  private final List<Moment> past = new ArrayList<>();
  private final List<Done> restores = new ArrayList<>();
  private final Set<String> removed = new HashSet<>();
  private Random random;

  @ParameterizedTest
  @MethodSource("seeds")
  void everyEarlierStateCanBeSeenAndRestored(long seed) throws Exception {
    random = new Random(seed);
    Random faults = new Random(seed);
    world.bucket.beforeChange = () -> fail(faults.nextInt(16));
    world.bucket.afterChange = world.bucket.beforeChange;
    world.putNull("d");
    for (int step = 0; step < 60; step++) {
      past.add(new Moment(world.mark(), world.bucket.shown()));
      switch (random.nextInt(10)) {
        case 0, 1 -> restore(any(past), any(List.of("", "", "a", "a/")));
        case 2 -> undo();
        case 3 -> remove(any(NAMES.subList(0, 6)));
        case 4, 5 -> world.delete(any(NAMES));
        default -> world.put(any(NAMES));
      }
      look(any(past));
    }
  }

  private void fail(int lot) {
    if (lot == 0) {
      world.kill();
    } else if (lot == 1) {
      throw Failure.unavailable("a fault of the test");
    }
  }

  private void remove(String name) {
    String version = any(past).shown.get(name);
    if (version != null && removed.add(version)) {
      world.remove(name, version);
    }
  }

  private void restore(Moment to, String prefix) throws Exception {
    Map<String, String> wanted = world.bucket.shown();
    NAMES.stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name -> set(wanted, name, to.shown.get(name)));
    List<RestoreStep> plan = all(after -> world.user().plan(to.time, prefix, after));
    check(world.user().start(to.time, prefix), plan, wanted);
  }

  private void undo() throws Exception {
    if (restores.isEmpty()) {
      return;
    }
    Done done = any(restores.subList(Math.max(0, restores.size() - 5), restores.size()));
    Map<String, String> wanted = world.bucket.shown();
    NAMES.stream()
        .filter(name -> Objects.equals(wanted.get(name), done.after.get(name)))
        .forEach(name -> set(wanted, name, done.before.get(name)));
    List<RestoreStep> plan = all(after -> world.user().planUndo(done.number, after));
    check(world.user().undo(done.number), plan, wanted);
  }

  private void set(Map<String, String> shown, String name, String version) {
    if (!removed.contains(version)) {
      shown.compute(name, (any, old) -> version);
    }
  }

  private void check(Restore begun, List<RestoreStep> plan, Map<String, String> wanted)
      throws Exception {
    Map<String, String> before = world.bucket.shown();
    Restore ended = world.finish(begun);
    assertThat(world.bucket.shown()).isEqualTo(wanted);
    assertThat(all(after -> world.user().report(ended.number(), after))).isEqualTo(plan);
    assertThat(ended.progress().tally().restored())
        .isEqualTo(
            NAMES.stream()
                .filter(name -> !Objects.equals(before.get(name), wanted.get(name)))
                .count());
    restores.add(new Done(ended.number(), before, wanted));
  }

  private void look(Moment at) throws Exception {
    assertThat(tree(at.time, ""))
        .isEqualTo(Maps.transformValues(at.shown, id -> removed.contains(id) ? "" : id));
  }

  private Map<String, String> tree(Instant time, String folder) throws Exception {
    ImmutableMap.Builder<String, String> found = ImmutableMap.builder();
    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      PastListing page = world.user().list(time, folder, "/", next.get());
      page.objects().forEach(entry -> found.put(entry.name(), entry.version()));
      for (String inner : page.folders()) {
        Map<String, String> below = tree(time, inner);
        assertThat(below).isNotEmpty();
        found.putAll(below);
      }
      next = page.next();
    }
    return found.buildOrThrow();
  }

  private interface Pages {
    RestorePage after(String marker) throws Exception;
  }

  private static List<RestoreStep> all(Pages pages) throws Exception {
    List<RestoreStep> steps = new ArrayList<>();
    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      RestorePage page = pages.after(next.get());
      steps.addAll(page.steps());
      next = page.next();
    }
    return steps;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
