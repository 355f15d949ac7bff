package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.replicator.run.RestingCluster.FRAGMENTS;
import static org.martlet.replicator.run.RestingCluster.INTERVAL;
import static org.martlet.replicator.run.RestingCluster.OBJECTS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What passes ask while nothing differs, and how soon they find what does.
class RestingClusterSimTest {
  private static final int SERVERS_OF_A_MACHINE = 3;

  private static RestingCluster small() {
    return new RestingCluster(4, 3, 5);
  }

  @Test
  @Tag("scale")
  void twelveMachinesOf24DisksSpendUnderATwentiethOfTheirBudget() {
    RestingCluster rack = new RestingCluster(12, 24, 12);
    rack.run(INTERVAL);
    double shared = rack.requests.size() / 12.0 / INTERVAL.toSeconds();
    double oneByOne = rack.firstRequests / 12.0 / INTERVAL.toSeconds();

    System.out.printf("requests a second and machine: %.1f; one by one %.0f%n", shared, oneByOne);
    // Five a second are for all else that a machine at rest does.
    assertThat(shared + 5).isLessThan(500 / 20.0);
    assertThat(oneByOne).as("the rings have a rack's number of peers").isGreaterThan(600);
  }

  @ParameterizedTest(name = "{0} disks")
  @ValueSource(ints = {3, 30})
  @Tag("slow")
  void aRoundAsksEachServerOnceHoweverManyDisksItHas(int disks) {
    RestingCluster cluster = new RestingCluster(4, disks, 7);
    cluster.run(INTERVAL);

    assertThat(cluster.requests.count("look")).isEqualTo(4 * 4 * SERVERS_OF_A_MACHINE);
    assertThat(cluster.requests.elementSet()).isSubsetOf("look", "in-touch");
    for (Replicator machine : cluster.machines) {
      assertThat(machine.status().holdings())
          .allMatch(
              one -> one.pass().number() == 2 && one.ring().complete() && one.ring().settled())
          .allMatch(
              one ->
                  one.pass().lastComplete().get().isAfter(cluster.clock.instant().minusSeconds(2)));
    }
    assertThat(
            cluster.machines.stream()
                .flatMap(machine -> machine.status().fragments().stream())
                .mapToLong(status -> status.bodiesIn(FragmentStatus.State.WHOLE))
                .sum())
        .as("one body in each partition")
        .isEqualTo(128);
  }

  @Test
  @Tag("slow")
  void everyDeviceIsToldEachFiveMinutesThatItIsInTouchButNotAllAtOnce() {
    RestingCluster cluster = small();
    int holdings = 4 * 3 * 4;
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.requests.count("in-touch")).isLessThan(holdings / 2);
    cluster.run(Duration.ofMinutes(4));
    assertThat(cluster.requests.count("in-touch")).isEqualTo(holdings);
  }

  @Test
  @Tag("slow")
  void devicesLookForOldTombstonesWithinAnHourButNotAllAtOnce() {
    RestingCluster cluster = small();
    int holdings = 4 * 3 * 4;
    for (int minute = 0; minute < 60; minute++) {
      int before = cluster.requests.count("roots");
      cluster.clock.advance(Duration.ofSeconds(59));
      cluster.run(Duration.ofSeconds(1));
      assertThat(cluster.requests.count("roots") - before).isLessThan(holdings / 4);
    }
    assertThat(cluster.requests.count("roots")).isBetween(holdings, holdings + holdings / 4);
    assertThat(cluster.requests.count("differing")).isZero();
  }

  @ParameterizedTest(name = "with failing looks: {0}")
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void aDifferenceThatNoHintNamesIsFoundWithinTheInterval(boolean failing) {
    RestingCluster cluster = small();
    cluster.refusesLooks = address -> failing && !address.endsWith(".0");
    cluster.run(INTERVAL.minusSeconds(1));
    for (int partition = 0; partition < 8; partition++) {
      cluster.changes.put(cluster.copies(OBJECTS, partition).getFirst(), 3L);
    }
    cluster.changes.put(cluster.copies(FRAGMENTS, 9).getLast(), 3L);
    cluster.requests.clear();

    cluster.run(INTERVAL);

    for (int partition = 0; partition < 8; partition++) {
      assertThat(cluster.copies(OBJECTS, partition))
          .extracting(cluster.changes::get)
          .containsOnly(3L);
    }
    assertThat(cluster.requests.count("fragment listAll")).isPositive();
  }

  @Test
  @Tag("slow")
  void onlyTheDevicesOfAServerWhoseLookFailsAreAskedOneByOne() {
    RestingCluster cluster = small();
    cluster.refusesLooks = address -> true;
    cluster.run(INTERVAL);
    int all = cluster.requests.count("differing");
    cluster.requests.clear();

    cluster.refusesLooks = address -> address.endsWith(".0");
    cluster.run(INTERVAL);

    assertThat(cluster.requests.count("differing")).as("to it, and from it").isEqualTo(all / 2);
  }

  @Test
  @Tag("slow")
  void aPassThatAnOperatorAsksForAsksEveryDeviceItself() {
    RestingCluster cluster = small();
    cluster.machines.getFirst().passNow();
    cluster.run(Duration.ofSeconds(1));

    assertThat(cluster.requests.elementSet())
        .containsExactly("differing", "fragment digests", "in-touch", "roots");
  }

  /// Each reaches its copies one after the other, between the requests of a look.
  @ParameterizedTest(name = "{0} writes")
  @ValueSource(ints = {3, 30})
  @Tag("slow")
  void writesThatAreOnTheirWayCostOnlyASecondLook(int writes) {
    RestingCluster cluster = small();
    List<RestingCluster.Copy> late = new ArrayList<>();
    for (int partition = 0; partition < writes; partition++) {
      for (Space space : List.of(OBJECTS, FRAGMENTS)) {
        cluster.changes.put(cluster.copies(space, partition).getFirst(), 3L);
        late.addAll(cluster.copies(space, partition));
      }
    }
    cluster.beforeRequest =
        kind -> {
          if (cluster.requests.count("look") > 4 * SERVERS_OF_A_MACHINE) {
            late.forEach(copy -> cluster.changes.put(copy, 3L));
          }
        };

    cluster.run(INTERVAL);

    assertThat(cluster.requests.elementSet()).isSubsetOf("look", "in-touch");
    assertThat(cluster.requests.count("look")).isEqualTo(5 * 4 * SERVERS_OF_A_MACHINE);
  }

  @Test
  @Tag("slow")
  void aLeafIsNotListedForAWriteThatArrivesWhileItIsCompared() {
    RestingCluster cluster = small();
    List<RestingCluster.Copy> copies = cluster.copies(OBJECTS, 0);
    cluster.changes.put(copies.getFirst(), 3L);
    cluster.beforeRequest =
        kind -> {
          if (cluster.requests.count("leaves") > 2) {
            copies.forEach(copy -> cluster.changes.put(copy, 3L));
          }
        };

    cluster.run(INTERVAL);

    assertThat(cluster.requests.count("leaves")).isPositive();
    assertThat(cluster.requests.count("records")).isZero();
  }
}
