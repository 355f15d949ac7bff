package org.martlet.control.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.json.Json;
import org.martlet.common.json.Lenient;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.control.cluster.HealthConfig;

final class ErasureStatusTest {
  private static final StoragePolicy EC =
      new StoragePolicy(1, "ec", true, false).withErasure(new Scheme(4, 2));
  private static final StoragePolicy OTHER = new StoragePolicy(0, "other", false, false);
  private static final int[][] SIX = {{0, 1}, {1, 2}, {2, 3}, {3, 4}, {4, 5}, {5, 0}};
  private static final int[] PAIRS = {1, 1, 2, 2, 3, 3};

  private final Map<StoragePolicy, Ring> records =
      new HashMap<>(Map.of(EC, CopiesOnlineTest.ring(new int[][] {{0, 1}, {2, 3}, {4, 5}}, PAIRS)));
  private Ring fragments = CopiesOnlineTest.ring(SIX, PAIRS);
  private Set<String> offline = Set.of();
  private List<RingDevice> filling = List.of();
  private Clues clues = Samples.NO_CLUES;

  private List<ClusterStatus.Device> devices() {
    return fragments.devices().stream()
        .map(
            one ->
                Samples.device(
                    one.address(),
                    one.device(),
                    offline.contains(one.device()) ? "offline" : "online",
                    new ClusterStatus.DiskSize(2000, 1000, 1000, 0.5, "")))
        .toList();
  }

  private Erasure read(String... repairs) {
    return new ErasureReading(
            records,
            devices().stream()
                .filter(CopiesOnline::serves)
                .map(one -> one.node() + "/" + one.device())
                .collect(Collectors.toSet()),
            filling.stream().map(device -> new Filling(device, EC.index(), 0, 0)).toList(),
            List.of(),
            Stream.of(repairs)
                .map(
                    json ->
                        Lenient.read(
                            json.replace('\'', '"').getBytes(UTF_8),
                            ReplicationReport.Fragments.class))
                .toList())
        .of(EC, fragments)
        .orElseThrow();
  }

  private ClusterStatus status(Erasure erasure) {
    ClusterStatus well = Samples.well();
    return new Warnings(
            Samples.status(
                well.nodes(), devices(), well.rings(), List.of(), well.outbox(), erasure),
            clues,
            HealthConfig.DEFAULT,
            Instant.parse(Samples.NOW))
        .added();
  }

  private List<String> problems(Erasure erasure) {
    return status(erasure).warnings().stream()
        .map(one -> one.level() + " " + one.problem() + " -> " + one.advice())
        .toList();
  }

  private static List<String> costs(Erasure erasure) {
    return erasure.failures().stream()
        .map(one -> one.count() + " " + one.of() + ": " + one.bodies() + "; " + one.records())
        .toList();
  }

  @Test
  void eachFurtherFailureHasItsCostUpToTheFirstLoss() {
    assertThat(costs(read()))
        .containsExactly(
            "1 disk: readable, 1 fragment to spare; 2 replicas, a majority",
            "2 disk: readable, no fragment to spare; 1 replica, no majority",
            "3 disk: lost; lost",
            "1 machine: readable, no fragment to spare; 2 replicas, a majority",
            "2 machine: lost; 1 replica, no majority");
    assertThat(problems(read())).isEmpty();
    assertThat(Json.text(status(read()))).contains("\"fragment_bytes\"", "nothing left");
  }

  @Test
  void anOfflineDiskIsOneProblemAndMakesAMachineFatal() {
    offline = Set.of("d0");
    Erasure erasure = read("{'policy': 1, 'bodies': {'5': 9}}");
    assertThat(erasure.text()).contains("some have only 5 of 6 online");
    assertThat(costs(erasure))
        .endsWith("2 disk: lost; lost", "1 machine: lost; 1 replica, no majority");
    assertThat(problems(erasure)).singleElement().asString().contains("offline");
  }

  @Test
  void aNewDiskCountsOnlyWhenRepairHasFilledIt() {
    Erasure erasure =
        read(
            "{'policy': 1, 'bodies': {'6': 1, '5': 2}, 'done': 1, 'left': 3, 'eta_seconds': 600}",
            "{'policy': 1, 'bodies': {'5': 1, 'x': 7}, 'done': 99, 'left': -1}",
            "{'policy': 0, 'bodies': {'0': 5}, 'left': 5}");
    assertThat(erasure.bodies()).containsExactly(0L, 0L, 0L, 0L, 0L, 3L, 1L);
    assertThat(erasure.repair().etaSeconds()).isEqualTo(600);
    assertThat(costs(erasure)).endsWith("1 machine: lost; 2 replicas, a majority");
    assertThat(problems(erasure))
        .singleElement()
        .asString()
        .startsWith("WARNING 3 bodies lack fragments; repair has 1 of 4 fragments done");
  }

  @Test
  void disksThatUnreadableBodiesNeedMustBeKept() {
    offline = Set.of("d0", "d1", "d2");
    assertThat(problems(read("{'policy': 1, 'bodies': {'3': 1}}")))
        .anyMatch(one -> one.startsWith("CRITICAL 1 body has too few fragments"))
        .anyMatch(one -> one.contains("keep it, because some bodies"));
  }

  @Test
  void aPassThatMissedDisksWhichAreOnlineProvesNoLoss() {
    Erasure erasure =
        read(
            "{'policy': 1, 'bodies': {'1': 70, '2': 9}, 'unreached': ['10.0.0.2:6200/d2']}",
            "{'policy': 1, 'bodies': {'6': 90}, 'unreached': []}");
    assertThat(erasure.bodies()).containsExactly(0L, 0L, 0L, 0L, 0L, 0L, 90L);
    assertThat(erasure.text()).contains("all 6 are online");
    assertThat(problems(erasure)).isEmpty();
  }

  @Test
  void aPassThatMissedOnlyDisksWhichAreAwayIsBelieved() {
    offline = Set.of("d2");
    assertThat(
            problems(read("{'policy': 1, 'bodies': {'3': 1}, 'unreached': ['10.0.0.2:6200/d2']}")))
        .anyMatch(one -> one.startsWith("CRITICAL 1 body has too few fragments"));
  }

  @Test
  void ringsThatAreWeakerThanTheSchemeAreTold() {
    records.put(OTHER, CopiesOnlineTest.ring(new int[][] {{0, 1}, {2, 3}}, PAIRS));
    assertThat(problems(read()))
        .singleElement()
        .asString()
        .startsWith("NOTE buckets of policy other cannot use it");
    records.remove(OTHER);
    records.put(EC, CopiesOnlineTest.ring(new int[][] {{0, 0}, {1, 1}, {2, 3}}, 1, 1, 1, 2));
    assertThat(problems(read()))
        .singleElement()
        .asString()
        .startsWith("WARNING 10.0.0.1 has all replicas of some records");
    fragments = CopiesOnlineTest.ring(SIX, 1, 2, 2, 2, 3, 3);
    assertThat(problems(read()))
        .singleElement()
        .asString()
        .startsWith("WARNING 10.0.0.2 has more than 2 of the 6 fragments");
    fragments = CopiesOnlineTest.ring(SIX, 1, 1, 1, 1, 1, 1);
    assertThat(problems(read())).isEmpty();
  }

  @Test
  void capacityCountsEachBodyOnce() {
    ClusterStatus.PolicyCapacity found =
        new Capacities(devices(), List.of(), any -> 0)
            .of(
                records,
                Map.of(1, new long[] {6, 30}),
                Map.of(),
                Map.of(1, new Capacities.Bodies(fragments, 600)))
            .policies()
            .getFirst();
    assertThat(
            List.of(found.objects(), found.storedBytes(), found.codedBytes(), found.usableBytes()))
        .containsExactly(2L, 410L, 400L, 4000L);
  }

  @Test
  void aNewDiskCountsForRecordsOnlyWhenItVotes() {
    filling = List.of(records.get(EC).devices().getFirst());
    assertThat(costs(read()))
        .startsWith(
            "1 disk: readable, 1 fragment to spare; 1 replica, no majority",
            "2 disk: readable, no fragment to spare; lost");

    filling = records.get(EC).devices();
    assertThat(costs(read()).getFirst()).as("a new policy").endsWith("2 replicas, a majority");
  }
}
