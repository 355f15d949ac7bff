package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.device.Horizon;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.replicator.plan.ModelState;

/// A ring replaces two of three primaries, and only these two have a record with an old clock.
class FormerPrimariesTest {
  private static final RecordName NAME = RecordName.of(new ObjectHash(1, 1));
  private static final long MINUTE = 60_000;

  private final SimWorld world = SimWorld.calm(5);
  private final PartitionId partition = world.ring().partition(NAME.hash());
  private final List<SimNode> former = nodes(true).subList(0, 2);
  private final List<SimNode> added = nodes(false);
  private final ModelState old =
      ModelState.put((world.now() - 9 * SimWorld.RECLAIM_AGE.toMillis()) * 100, 7, 1);

  private List<SimNode> nodes(boolean arePrimaries) {
    return world.nodes().stream()
        .filter(node -> world.ring().isPrimary(partition, node.device.id) == arePrimaries)
        .toList();
  }

  @BeforeEach
  void move() {
    world.runUntil(world.now() + 5_000);
    for (SimNode node : former) {
      node.device.write(NAME, old);
      node.device.clearDue();
    }
    world.adopt(
        world.moved(
            partition,
            Map.of(
                former.getFirst().device.id,
                added.getFirst().device.id,
                former.getLast().device.id,
                added.getLast().device.id)),
        1);
  }

  private void runWith(Horizon horizon) {
    former.forEach(node -> node.horizon = Optional.of(horizon));
    world.runUntil(world.now() + 2 * MINUTE);
  }

  @Test
  void withoutAnImportOrAMirrorItIsHeld() {
    runWith(Horizon.of(former.getFirst().now(), Map.of()));
    assertThat(added).allMatch(node -> node.device.state(NAME) == null);
  }

  @Test
  void aReplicaKeepsTheMoveOpenUntilTheHorizonIsRead() {
    runWith(Horizon.UNKNOWN);
    assertThat(former)
        .noneMatch(node -> node.replicator.status().holdings().getFirst().ring().settled());

    Instant now = former.getFirst().now();
    runWith(Horizon.of(now, Map.of(SimDevice.CONTAINER, now)));
    assertThat(added).allMatch(node -> old.equals(node.device.state(NAME)));
  }
}
