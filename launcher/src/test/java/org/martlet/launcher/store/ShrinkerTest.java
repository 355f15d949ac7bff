package org.martlet.launcher.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
  @Test
  void leavesOnlyTheStepsAndChoicesThatAFailureNeeds() {
    List<String> script = new ArrayList<>(List.of("site disks=3x2 keys=3"));
    IntStream.range(0, 100).forEach(number -> script.add("put name=plain/" + number % 3));
    script.set(17, "put name=plain/1 kb=300 expires=5m");
    script.add("run service=expirer on=2");
    Shrinker.Trial trial =
        steps ->
            Optional.of(steps)
                .filter(any -> String.join(";", steps).matches(".*3x2.*expires.*expirer.*"));

    assertThat(new Shrinker(script, trial, () -> true).shrink())
        .containsExactly("site disks=3x2", "put expires=5m", "run service=expirer");
  }
}
