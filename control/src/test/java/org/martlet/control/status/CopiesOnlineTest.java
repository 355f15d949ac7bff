package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.PartitionId;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.StoragePolicies;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;

final class CopiesOnlineTest {
  private static final StoragePolicy GOLD = new StoragePolicy(0, "gold", true, false);
  private static final StoragePolicy CHEAP = new StoragePolicy(1, "cheap", false, false);

  /// @param machines the machine of each device
  static Ring ring(int[][] rows, int... machines) {
    List<RingDevice> devices = new ArrayList<>();
    for (int id = 0; id < machines.length; id++) {
      devices.add(
          RingDevice.of(
              new DeviceId(id), 1, machines[id], "10.0.0." + machines[id], 6200, "d" + id, 1));
    }
    return Ring.of(Integer.numberOfTrailingZeros(rows[0].length), devices, rows, 1);
  }

  private static ClusterStatus.Copies of(Map<StoragePolicy, Ring> rings, String... offline) {
    List<ClusterStatus.Device> devices = new ArrayList<>();
    rings
        .values()
        .forEach(
            ring ->
                ring.devices()
                    .forEach(
                        device ->
                            devices.add(
                                Samples.compared(
                                    device.address(),
                                    device.device(),
                                    List.of(offline).contains(device.device())
                                        ? "offline"
                                        : "low_space"))));
    return new CopiesOnline(devices, true).of(rings);
  }

  private static final int[][] THREE = {{0, 1, 2, 3}, {1, 2, 3, 0}, {2, 3, 0, 1}};

  @Test
  void aClusterThatIsWellCanLoseAMachine() {
    ClusterStatus.Copies copies = of(Map.of(GOLD, ring(THREE, 1, 2, 3, 4)));
    assertThat(copies.now()).isEqualTo("Every object has three replicas online.");
    assertThat(copies.later())
        .isEqualTo("If a machine stops, every object still has two replicas or more.");
    assertThat(copies.checked()).isTrue();
    assertThat(copies.policies().getFirst().online()).containsExactly(0L, 0L, 0L, 4L);
    assertThat(copies.policies().getFirst().afterStop()).containsExactly(0L, 0L, 3L, 1L);
  }

  @Test
  void anOfflineDiskIsToldByWhatIsLeft() {
    ClusterStatus.Copies copies = of(Map.of(GOLD, ring(THREE, 1, 2, 3, 4)), "d0");
    assertThat(copies.now()).isEqualTo("Every object has two replicas or more online.");
    assertThat(copies.later())
        .isEqualTo("If 10.0.0.2 stops, 50.0 % of the objects have only one replica left.");
    copies = of(Map.of(GOLD, ring(THREE, 1, 2, 3, 4)), "d0", "d1");
    assertThat(copies.now()).isEqualTo("50.0 % of the objects have only one replica online.");
    assertThat(copies.later()).endsWith("stops, 25.0 % of the objects have no replica online.");
    copies = of(Map.of(GOLD, ring(THREE, 1, 2, 3, 4)), "d0", "d1", "d2", "d3");
    assertThat(copies.now()).isEqualTo("No object has a replica online.");
    assertThat(copies.later()).isEmpty();
  }

  private static long full(Consistency consistency, String... states) {
    Ring ring = ring(THREE, 1, 2, 3, 4);
    StoragePolicy policy = StoragePolicies.single(consistency).byDefault();
    List<ClusterStatus.Device> devices =
        ring.devices().stream()
            .map(one -> Samples.compared(one.address(), one.device(), states[one.id().value()]))
            .toList();
    return new CopiesOnline(devices, true).of(Map.of(policy, ring)).policies().getFirst().full();
  }

  @Test
  void aPartitionIsFullIfItsDisksWithRoomAreNoMajority() {
    assertThat(full(Consistency.STRONG, "low_space", "online", "online", "online")).isZero();
    assertThat(full(Consistency.STRONG, "low_space", "full", "online", "online")).isEqualTo(2);
    assertThat(full(Consistency.STRONG, "low_space", "offline", "online", "online")).isEqualTo(2);
    assertThat(full(Consistency.STRONG, "offline", "offline", "online", "online")).isZero();
    assertThat(full(Consistency.AVAILABLE, "low_space", "full", "online", "online")).isZero();
    assertThat(full(Consistency.AVAILABLE, "full", "full", "full", "online")).isEqualTo(4);
  }

  @Test
  void copiesOnOneMachineAreNoSafety() {
    assertThat(of(Map.of(GOLD, ring(THREE, 1, 1, 1, 1), CHEAP, ring(THREE, 1, 1, 1, 1))).later())
        .isEqualTo("All replicas that are online are on one machine.");
    assertThat(of(Map.of(GOLD, ring(THREE, 1, 1, 1, 1))).later())
        .isEqualTo("All replicas that are online are on one machine.");
    assertThat(of(Map.of(GOLD, ring(new int[][] {{0, 0}, {1, 1}}, 1, 2))).later())
        .isEqualTo("If 10.0.0.1 stops, every object has only one replica left.");
    assertThat(of(Map.of(GOLD, ring(new int[][] {{0, 1}}, 1, 2))).now())
        .isEqualTo("Every object has one replica online.");
  }

  @Test
  void oneMachineWithFewReplicasSaysWhatADiskCosts() {
    assertThat(of(Map.of(GOLD, ring(new int[][] {{0, 1}}, 1, 1))).later())
        .endsWith("objects are lost if their disk is.");
    assertThat(of(Map.of(GOLD, ring(new int[][] {{0, 0}, {1, 1}}, 1, 1))).later())
        .endsWith("but lack a majority until it is replaced.");
  }

  @Test
  void theWorstPolicyCounts() {
    Map<StoragePolicy, Ring> rings = new LinkedHashMap<>();
    rings.put(GOLD, ring(THREE, 1, 2, 3, 4));
    rings.put(CHEAP, ring(new int[][] {{0, 1}, {1, 2}}, 1, 2, 3));
    assertThat(of(rings).now()).isEqualTo("Every object has two replicas or more online.");
    assertThat(of(rings, "d2").now())
        .isEqualTo("50.0 % of the objects in policy cheap have only one replica online.");
  }

  @Test
  void metricsHaveTheFewestCopiesOfEachPolicy() {
    MeterRegistry registry = new SimpleMeterRegistry();
    CopyMeters meters = new CopyMeters(new StoragePolicies(List.of(GOLD)), registry);
    meters.registerNew();
    Gauge online = registry.get("martlet.console.copies.online").tag("policy", "0").gauge();
    assertThat(online.value()).isNaN();
    meters.set(of(Map.of(GOLD, ring(THREE, 1, 2, 3, 4)), "d0"));
    assertThat(online.value()).isEqualTo(2);
    assertThat(registry.get("martlet.console.copies.after.stop").gauge().value()).isEqualTo(1);
    meters.set(null);
    assertThat(online.value()).isNaN();
  }

  @Test
  void whileDataMovesNobodyIsSure() {
    Ring ring = ring(THREE, 1, 2, 3, 4);
    List<ClusterStatus.Device> devices =
        ring.devices().stream()
            .map(device -> Samples.compared(device.address(), device.device(), "online"))
            .toList();
    ClusterStatus.Copies copies = new CopiesOnline(devices, false).of(Map.of(GOLD, ring));
    assertThat(copies.later()).startsWith("Repair has not yet confirmed that all are there.");
    assertThat(copies.checked()).isFalse();
  }

  /// Compares with counting again, with every machine stopped in turn.
  @Property(tries = 200)
  void theLossOfTheWorstMachineIsFound(@ForAll long seed) {
    Random random = new Random(seed);
    int[] machines = random.ints(2 + random.nextInt(7), 1, 5).toArray();
    int[][] rows = new int[1 + random.nextInt(4)][];
    Arrays.setAll(rows, row -> random.ints(16, 0, machines.length).toArray());
    Ring ring = ring(rows, machines);
    String[] offline =
        ring.devices().stream()
            .map(RingDevice::device)
            .filter(device -> random.nextInt(3) == 0)
            .toArray(String[]::new);
    Predicate<RingDevice> up = device -> !List.of(offline).contains(device.device());
    ClusterStatus.PolicyCopies found = of(Map.of(GOLD, ring), offline).policies().getFirst();
    assertThat(found.online()).isEqualTo(counted(ring, up));
    TreeSet<String> left = new TreeSet<>();
    for (int machine = 1; machine < 5; machine++) {
      String name = "10.0.0." + machine;
      left.add(counted(ring, up.and(device -> !device.ip().equals(name))).toString());
    }
    List<Long> worst = found.afterStop();
    // All counts are below 100, so that their texts can be compared if they are equally long.
    assertThat(padded(worst.toString()))
        .isEqualTo(left.stream().map(CopiesOnlineTest::padded).max(String::compareTo).orElse(""));
  }

  private static String padded(String counts) {
    return counts.replaceAll("\\b(\\d)\\b", "0$1");
  }

  private static List<Long> counted(Ring ring, Predicate<RingDevice> up) {
    Long[] counts = new Long[ring.rows() + 1];
    Arrays.fill(counts, 0L);
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      counts[(int) ring.primaries(new PartitionId(partition)).stream().filter(up).count()]++;
    }
    return List.of(counts);
  }
}
