package org.martlet.control.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.control.layout.Layouts.applied;
import static org.martlet.control.layout.Layouts.at;
import static org.martlet.control.layout.Layouts.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.erasure.Scheme;
import org.martlet.control.change.Overview;

class RegionsTest {
  private static final Outage HARMLESS = new Outage(0, 0);

  /// @param places `REGION/ZONE` of each machine, which has three disks; either may be empty
  private static Layout cluster(String... places) {
    Layout layout = Layouts.first(machine(1, "", 1, 1, 1), 6);
    for (int number = 1; number <= places.length; number++) {
      layout = placed(layout.with(machine(number, "", 1, 1, 1)), number, places[number - 1]);
    }
    return applied(layout);
  }

  private static Layout placed(Layout layout, int machine, String place) {
    List<Optional<String>> names =
        Stream.of(place.split("/", -1))
            .map(name -> Optional.of(name).filter(n -> !n.isEmpty()))
            .toList();
    return new Location(names.get(1), names.get(0)).applyTo(layout, at(machine));
  }

  private static Layout coded(Layout layout, String scheme) {
    return ErasureWish.founding(layout, Scheme.parse(scheme), Layouts.NOW);
  }

  private static Map<String, Outage> losses(Layout layout) {
    return DomainLoss.all(layout).stream()
        .collect(Collectors.toMap(DomainLoss::name, DomainLoss::outage));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4+2", "6+3", "5+4"})
  void anyOfThreeUnequalRegionsMayFailAndAnyZone(String scheme) {
    Layout layout = coded(cluster("a/x", "a/x", "a/y", "b/x", "c/x"), scheme);

    assertThat(losses(layout)).containsOnlyKeys("a", "b", "c", "a/x", "a/y", "b/x", "c/x");
    assertThat(losses(layout).values()).containsOnly(HARMLESS);
    assertThat(DomainLoss.advice(layout)).isEmpty();
  }

  @Test
  void theLargerOfTwoRegionsTakesAcknowledgedWritesWithIt() {
    Layout layout = cluster("a/", "a/", "b/");

    assertThat(losses(layout)).isEqualTo(Map.of("a", new Outage(1, 0, 1), "b", HARMLESS));
    assertThat(new Overview(layout).facts().get("  region a"))
        .endsWith("the newest writes to all data may be lost");
    assertThat(DomainLoss.advice(layout))
        .singleElement()
        .asString()
        .contains("replicate the buckets");
  }

  @Test
  void withTwoReplicasInEachOfTwoRegionsEitherStopsTheClusterAndLosesNothing() {
    assertThat(losses(applied(cluster("a/", "a/", "b/", "b/").wanting(4))).values())
        .containsOnly(new Outage(1, 0));
  }

  @Test
  void aSchemeThatCannotLoseARegionIsRefused() {
    assertThatThrownBy(() -> coded(cluster("a/", "a/", "b/", "b/", "c/", "c/"), "8+3"))
        .hasMessageContainingAll("it needs 4 regions", "fits now is 4+2");
  }

  @Test
  void oneThatCannotLoseAZoneIsNotOfferedAndThePlanSaysWhatItCosts() {
    Layout zones = cluster("/x", "/x", "/y", "/y", "/z", "/z");
    Layout layout = coded(zones, "8+3");

    assertThat(SchemeOffer.best(zones).orElseThrow().scheme()).hasToString("4+2");
    assertThat(losses(layout).get("x").withoutReplica()).isBetween(0.6, 0.7);
    assertThat(DomainLoss.advice(layout)).singleElement().asString().contains("it needs 4 zones");
    assertThat(Steps.all(layout, Layouts.NOW)).isEmpty();
  }

  @Test
  void aCodedClusterMovesIntoRegionsInSteps() {
    Layout layout = coded(cluster("/", "/", "/", "/", "/", "/", "/"), "4+2");
    for (int number = 1; number <= 7; number++) {
      assertThat(Location.lack(layout).isPresent()).isEqualTo(number > 1);
      layout = placed(layout, number, "site" + number % 3 + "/");
    }

    assertThat(Location.lack(layout)).isEmpty();
    assertThat(Pending.of(layout).lines()).contains("move 10.0.0.2 to the region site2");
    assertThat(losses(layout).get("site1").withoutReplica()).isPositive();
    Steps.check(layout, Layouts.NOW);
    assertThat(losses(applied(layout)).values()).containsOnly(HARMLESS);
  }

  @Test
  void namingTheOnlyRegionMovesNoData() {
    Layout before = cluster("/x", "/x", "/y", "/", "/");
    Layout layout = before;
    for (int number = 1; number <= 5; number++) {
      layout = placed(layout, number, "home/");
    }

    assertThat(applied(layout).objects().ring().placesAs(before.objects().ring())).isTrue();
  }

  @Test
  void aMachineThatReportsItselfAgainStaysWhereItWasPlaced() {
    Layout layout = cluster("a/x", "b/x");

    assertThat(layout.with(machine(2, "former", 1, 1, 1)).members()).isEqualTo(layout.members());
  }

  @Test
  void adoptedRegionsAreKnownByTheirNumbers() {
    Layout adopted = cluster("/", "/", "/").changing(at(3), one -> one.in(new Zone("r7z1", 7, 1)));
    Layout layout = placed(adopted.with(machine(4, "", 1)), 4, "r7/");

    assertThat(layout.members()).extracting(one -> one.zone().region()).containsExactly(1, 1, 7, 7);
    assertThat(Location.lack(layout)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "a/b", "ä"})
  void aWrongNameIsRefused(String name) {
    assertThatThrownBy(() -> new Location(Optional.empty(), Optional.of(name)))
        .hasMessageContaining("the name of a region");
  }
}
