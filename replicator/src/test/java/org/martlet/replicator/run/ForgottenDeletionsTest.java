package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.replicator.plan.ModelState;

/// An inherent limit of `docs/durability.md`. One device has an old record that no other knows. It
/// may have been deleted and forgotten, or be the last replica: the devices have the same in both
/// cases. Where a ring leaves no way to hold it back, they keep the bytes.
class ForgottenDeletionsTest {
  private static final RecordName NAME = RecordName.of(new ObjectHash(1, 1));
  private static final long MINUTE = 60_000;

  private final SimWorld world = SimWorld.calm(6);
  private final PartitionId partition = world.ring().partition(NAME.hash());
  private final List<SimNode> primaries = nodes(true);
  private final List<SimNode> others = nodes(false);
  private final ModelState old =
      ModelState.put((world.now() - 9 * SimWorld.RECLAIM_AGE.toMillis()) * 100, 7, 1);

  private List<SimNode> nodes(boolean arePrimaries) {
    return world.nodes().stream()
        .filter(node -> world.ring().isPrimary(partition, node.device.id) == arePrimaries)
        .toList();
  }

  @BeforeEach
  void afterTheFirstPass() {
    world.runUntil(world.now() + 5_000);
  }

  private void plantOn(SimNode node) {
    node.device.write(NAME, old);
    node.device.clearDue();
  }

  /// Puts so many other devices in the places of primaries.
  private void replace(int count) {
    Map<DeviceId, DeviceId> moves =
        IntStream.range(0, count)
            .boxed()
            .collect(
                Collectors.toMap(i -> primaries.get(i).device.id, i -> others.get(i).device.id));
    world.adopt(world.moved(partition, moves), 1);
    world.runUntil(world.now() + 2 * MINUTE);
  }

  @Test
  void itIsHeldUntilARingMakesItsDeviceAPrimary() {
    plantOn(others.getFirst());
    world.runUntil(world.now() + 2 * MINUTE);
    assertThat(primaries).allMatch(node -> node.device.state(NAME) == null);

    replace(1);

    assertThat(nodes(true)).allMatch(node -> old.equals(node.device.state(NAME)));
  }

  @Test
  void itSpreadsIfNoPrimaryOfItsTimeHasStayed() {
    plantOn(primaries.getFirst());

    replace(3);

    assertThat(others).allMatch(node -> old.equals(node.device.state(NAME)));
  }
}
