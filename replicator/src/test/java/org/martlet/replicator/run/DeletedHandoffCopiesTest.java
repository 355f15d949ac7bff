package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.replicator.plan.ModelState;

/// A handoff device has the copy of an object that is then deleted. Whatever the copy waits for, it
/// must not outlast the tombstones: it would be held until an operator looks at it.
class DeletedHandoffCopiesTest {
  private static final RecordName NAME = RecordName.of(new ObjectHash(1, 1));
  private static final long LONG = 3 * SimWorld.RECLAIM_AGE.toMillis();

  private final SimWorld world = SimWorld.calm();
  private final PartitionId partition = world.ring().partition(NAME.hash());
  private final List<SimNode> primaries = nodes(true);
  private final SimNode handoff = nodes(false).getFirst();

  private List<SimNode> nodes(boolean arePrimaries) {
    return world.nodes().stream()
        .filter(node -> world.ring().isPrimary(partition, node.device.id) == arePrimaries)
        .toList();
  }

  @BeforeEach
  void afterTheFirstPass() {
    pass(5_000);
  }

  private void pass(long millis) {
    world.runUntil(world.now() + millis);
  }

  private void writeOnPrimaries(ModelState state) {
    for (SimNode primary : primaries) {
      primary.device.write(NAME, state);
      primary.device.clearDue();
    }
  }

  private void put() {
    ModelState state = ModelState.put(world.now() * 100, 7, 1);
    writeOnPrimaries(state);
    handoff.device.write(NAME, state);
  }

  private void deleteAndForget() {
    pass(60_000);
    writeOnPrimaries(ModelState.tombstone(world.now() * 100));
    pass(LONG);
  }

  private void assertNothingIsLeft() {
    pass(LONG);
    assertThat(world.nodes()).allSatisfy(node -> assertThat(node.device.state(NAME)).isNull());
  }

  @Test
  void itsListingUpdateMayBeLate() {
    put();
    deleteAndForget();
    handoff.device.clearDue();
    pass(60_000);
    // They have got the update with the record.
    primaries.forEach(primary -> primary.device.clearDue());

    assertNothingIsLeft();
  }

  @Test
  void aPrimaryMayHaveBeenSilentSinceBeforeTheDeletion() {
    world.cut(handoff.device.id.value(), primaries.getFirst().device.id.value(), LONG + 60_000);
    put();
    handoff.device.clearDue();
    // Only passes find the copy from now on.
    handoff.device.restart();
    deleteAndForget();

    assertNothingIsLeft();
  }
}
