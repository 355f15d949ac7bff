package org.martlet.background.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;

class LifecycleTransitionsTest {
  private static final String RULE = "id=r&on=true&form=single&more=0&";
  private static final List<Integer> ALL = LifecycleWorld.PRIMARIES;

  private final LifecycleWorld world = new LifecycleWorld("");
  private final List<LifecycleTransitions> services = ALL.stream().map(world::transitions).toList();

  private List<String> movedAfter(int days) {
    world.now = world.now.plus(Duration.ofDays(days));
    world.moved.clear();
    world.asked.clear();
    services.forEach(LifecycleTransitions::pass);
    return world.moved;
  }

  @Test
  void anObjectMovesOnceOnItsDayAndSkipsClassesThatAreOverdue() {
    world.rules(RULE + "to=STANDARD_IA.days.1,GLACIER.days.5");
    world.put("a", ALL);

    assertThat(movedAfter(1)).isEmpty();
    assertThat(movedAfter(1)).containsExactly("a STANDARD_IA");
    assertThat(world.asked).isNotEmpty().allMatch(one -> one.warmerThan().isPresent());
    assertThat(movedAfter(1)).isEmpty();
    world.put("b", ALL);
    assertThat(movedAfter(6)).containsExactlyInAnyOrder("a GLACIER", "b GLACIER");
    movedAfter(0);
    assertThat(world.asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"on=true", "on=false&more=0", "on=true&more=0&tag.a=b", "on=true&more=0&days=2"})
  void whatIsSmallOrNotSelectedOrExpiredStays(String rest) {
    world.rules("id=r&form=and&to=GLACIER.days.1&" + rest);
    world.put("a", ALL);

    assertThat(movedAfter(9)).isEmpty();
  }

  @Test
  void onItsDateARuleSearchesAllDays() {
    world.rules(RULE + "to=COLD.from." + (Days.of(world.now) + 2));
    world.put("a", ALL);

    assertThat(movedAfter(1)).isEmpty();
    assertThat(movedAfter(1)).containsExactly("a COLD");
    assertThat(world.asked).noneMatch(AgedSource.Wanted::isKnown);
  }

  @Test
  void aFailedMoveIsRepeatedOnTheSameDay() {
    world.rules(RULE + "to=COLD.days.0");
    world.put("a", ALL);
    world.refusesMoves = true;
    movedAfter(1);
    assertThat(services).anyMatch(service -> service.status().errors() == 1);

    world.refusesMoves = false;
    assertThat(movedAfter(0)).containsExactly("a COLD");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTransitionComesBeforeADeleteMarkerButDoesNotHoldItUp(boolean fails) {
    world.rules(RULE + "to=COLD.days.0&days=1");
    world.keepVersions();
    world.put("a", ALL);
    world.refusesMoves = fails;
    world.now = world.now.plus(Duration.ofDays(3));

    ALL.forEach(world::pass);

    assertThat(world.moved).hasSize(fails ? 0 : 1);
    assertThat(world.isThere("a")).isFalse();
  }

  private FakeVersions.Version version() {
    world.now = world.now.plusSeconds(1);
    return world.versions.write("a", Timestamp.of(world.now), false, ALL, ALL);
  }

  @Test
  void oldVersionsMoveButNotOneThatIsCurrentAgain() {
    world.rules(RULE + "to=COLD.old.1.0");
    FakeVersions.Version oldest = version();
    version();
    world.versions.remove(version(), Timestamp.of(world.now.plusSeconds(1)), ALL, List.of());

    assertThat(movedAfter(1)).isEmpty();
    assertThat(movedAfter(1)).containsExactly(oldest.path().object() + " COLD");
  }
}
