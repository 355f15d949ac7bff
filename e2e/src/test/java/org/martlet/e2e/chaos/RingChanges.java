package org.martlet.e2e.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.runtime.Waiting;
import org.martlet.control.layout.LayoutFile;
import org.martlet.control.layout.LayoutRing;
import org.martlet.e2e.RingBuilding;

/// Changes weights in all rings as the manual says it for `ring-builder`: takes the builders out of
/// the cluster's record, pushes the new rings, and lets the record adopt them. Half of the time,
// the
/// files first reach one machine after the other.
final class RingChanges {
  /// Of a disk's first weight. Only one disk is ever left without any.
  private static final List<Double> SHARES = List.of(0.4, 1.0, 1.6, 0.0);

  private final MachineCluster cluster;
  private final Path work;
  private double usualWeight;
  private boolean moving;

  RingChanges(MachineCluster cluster, Path work) {
    this.cluster = cluster;
    this.work = work;
  }

  void change(long seed) throws IOException {
    settle();
    Random random = new Random(seed);
    ChaosMachine operator = cluster.machine(1 + random.nextInt(cluster.size()));
    Path builders = Files.createTempDirectory(work, "builders");
    for (LayoutRing ring : new LayoutFile(operator.rings()).read().orElseThrow().rings()) {
      Files.write(builders.resolve(ring.name() + ".builder"), ring.builderFile());
    }
    List<Path> rings = reweigh(builders, random);
    if (random.nextBoolean()) {
      handOut(rings, random);
    }
    String[] push =
        Stream.concat(Stream.of("ring", "push"), rings.stream().map(Path::toString))
            .toArray(String[]::new);
    // As it says itself, if a server has not answered in time.
    if (operator.run(push).exitCode() != 0) {
      operator.must(push);
    }
    operator.must("cluster", "adopt", "--builders", builders.toString());
    moving = true;
  }

  /// @return the files of the new rings
  private List<Path> reweigh(Path builders, Random random) throws IOException {
    Backend backend = cluster.backend();
    if (usualWeight == 0) {
      usualWeight = backend.ring("object").devices().getFirst().weight();
    }
    Slot slot =
        new Fault(FaultKind.RING, 1 + random.nextInt(cluster.size()), random.nextLong()).slot();
    boolean mayEmpty = slot.equals(new Slot(cluster.size(), ChaosMachine.DISKS.getLast()));
    double share = SHARES.get(random.nextInt(SHARES.size() - (mayEmpty ? 0 : 1)));
    List<Path> rings = new ArrayList<>();
    for (String name : backend.ringNames()) {
      Ring ring = backend.ring(name);
      RingDevice device =
          ring.devices().stream()
              .filter(d -> cluster.slotOf(d).equals(slot))
              .findFirst()
              .orElseThrow();
      boolean isNeeded = share == 0 && ring.devices().size() <= ring.rows();
      String builder = builders.resolve(name + ".builder").toString();
      String weight = Double.toString(usualWeight * (isNeeded ? 1 : share));
      RingBuilding.run(List.of(builder, "set_weight", "d" + device.id().value(), weight));
      RingBuilding.run(List.of(builder, "pretend_min_part_hours_passed"));
      RingBuilding.run(List.of(builder, "rebalance", "--force", "" + random.nextInt(1 << 16)));
      rings.add(builders.resolve(name + ".ring.gz"));
    }
    return rings;
  }

  /// Servers look at their files every few seconds.
  private void handOut(List<Path> rings, Random random) throws IOException {
    List<ChaosMachine> machines = new ArrayList<>(cluster.machines());
    Collections.shuffle(machines, random);
    for (ChaosMachine machine : machines) {
      for (Path ring : rings) {
        Path arriving = machine.rings().resolve(ring.getFileName() + ".arriving");
        Files.copy(ring, arriving);
        Files.move(
            arriving, machine.rings().resolve(ring.getFileName()), StandardCopyOption.ATOMIC_MOVE);
      }
      Waiting.pause(Duration.ofMillis(random.nextInt(400)));
    }
  }

  boolean isMoving() {
    return moving;
  }

  /// Waits until the data of the last change is in its place.
  void settle() throws IOException {
    if (moving) {
      cluster.machine(1).must("cluster", "apply", "--yes");
    }
    moving = false;
  }
}
