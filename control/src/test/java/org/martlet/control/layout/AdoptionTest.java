package org.martlet.control.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.martlet.control.layout.Layouts.NOW;
import static org.martlet.control.layout.Layouts.TERABYTE;
import static org.martlet.control.layout.Layouts.applied;
import static org.martlet.control.layout.Layouts.at;
import static org.martlet.control.layout.Layouts.machine;
import static org.martlet.control.layout.Layouts.objects;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.DeviceId;
import org.martlet.common.ring.RingDevice;
import org.martlet.ringbuilder.builder.RingBuilder;
import org.martlet.ringbuilder.builder.RingBuilderException;

class AdoptionTest {
  private final Map<String, RingBuilder> builders = new TreeMap<>();

  /// Listings are on an SSD of each machine, and objects on a disk; one policy has two replicas.
  AdoptionTest() throws RingBuilderException {
    builders.put("account", ring(3, 6202, "ssd", 10));
    builders.put("container", ring(3, 6201, "ssd", 10));
    builders.put("object", ring(3, 6200, "d1", 100));
    builders.put("object-1", ring(2, 6200, "d1", 7));
  }

  private static RingBuilder ring(int replicas, int port, String disk, double weight)
      throws RingBuilderException {
    RingBuilder builder = RingBuilder.create(6, replicas, 24);
    for (int i = 1; i <= 4; i++) {
      builder.add(RingDevice.of(new DeviceId(0), 2, i, "10.0.0." + i, port, disk, weight));
    }
    builder.rebalance(1, InstantSource.fixed(NOW));
    return builder;
  }

  /// The fourth machine does not answer.
  private Layout adopt(Optional<Layout> known) {
    return Adoption.of(
        known,
        builders,
        ring -> Optional.of(new Scheme(2, 1)).filter(scheme -> ring.equals("fragments")),
        device -> Optional.of(TERABYTE).filter(size -> device.zone() != 4));
  }

  @Test
  void theRecordDescribesTheRingsAsTheyAre() throws RingBuilderException {
    Layout layout = adopt(Optional.empty());

    assertThat(Steps.next(layout, NOW)).isEmpty();
    assertThat(Pending.of(layout).lines()).isEmpty();
    assertThat(objects(layout).ring().saysAs(builders.get("object").toRing())).isTrue();
    assertThat(layout.named("10.0.0.4").zone()).isEqualTo(new Zone("r2z4", 2, 4));
    assertThat(layout.named("10.0.0.4").disks()).extracting(Disk::bytes).containsOnly(TERABYTE);
    assertThat(LayoutFormat.same(adopt(Optional.of(layout)), layout)).isTrue();
  }

  @Test
  void aNewDiskGetsItsWeightInTheUnitOfEachRing() {
    Layout grown = applied(adopt(Optional.empty()).with(machine(5, "", 2)));
    Member added = grown.named("10.0.0.5");

    assertThat(grown.rings())
        .extracting(ring -> ring.devicesOf(added).getFirst().weight())
        .containsExactly(20.0, 20.0, 200.0, 14.0);
    assertThat(grown.ring("object-1").orElseThrow().replicas()).isEqualTo(2);
  }

  @Test
  void aRingThatWasChangedByHandIsTakenInAndWhatIsPendingStays() throws RingBuilderException {
    Layout known =
        adopt(Optional.empty())
            .with(machine(5, "", 1))
            .changing(at(1), one -> one.with(Presence.DRAINING));
    builders.get("object").setWeight(new DeviceId(1), 50);

    Layout layout = adopt(Optional.of(known));

    assertThat(Pending.of(layout)).isEqualTo(Pending.of(known));
    assertThat(objects(applied(layout)).devicesOf(layout.named("10.0.0.2")))
        .extracting(RingDevice::weight)
        .containsExactly(50.0);
  }

  @Test
  void whatNoRecordCanDescribeIsRefused() throws RingBuilderException {
    RingBuilder objects = builders.get("object").copy();
    builders.get("object").add(RingDevice.of(new DeviceId(0), 2, 9, "10.0.0.1", 6200, "d2", 1));
    assertThatThrownBy(() -> adopt(Optional.empty())).hasMessageContaining("several zones");

    objects.add(RingDevice.of(new DeviceId(0), 2, 1, "10.0.0.1", 6210, "d2", 1));
    builders.put("object", objects);
    assertThatThrownBy(() -> adopt(Optional.empty())).hasMessageContaining("[6200, 6210]");
  }

  @Test
  void aFragmentRingKeepsItsSchemeAndANewOneLeavesOutTheDisksForListings()
      throws RingBuilderException {
    builders.put("fragments", ring(3, 6200, "d1", 100));
    Layout layout =
        NewRings.withFragments(adopt(Optional.empty()), "fragments-2", new Scheme(2, 2));

    assertThat(layout.schemes()).containsExactly(new Scheme(2, 1), new Scheme(2, 2));
    assertThat(layout.ring("fragments-2").orElseThrow().ring().devices())
        .extracting(RingDevice::device)
        .containsOnly("d1");
    assertThat(Steps.next(layout, NOW)).isEmpty();
  }
}
