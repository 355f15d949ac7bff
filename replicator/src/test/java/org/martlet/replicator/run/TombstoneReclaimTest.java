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
import org.martlet.common.model.RecordName;
import org.martlet.replicator.plan.ModelState;

/// What it costs to forget tombstones, in a [SimWorld] in which nothing goes wrong.
class TombstoneReclaimTest {
  private static final long SECOND = 1000;

  private final SimWorld world = SimWorld.calm();
  private final List<SimNode> primaries =
      world.ring().primaries(world.ring().partition(ObjectHash.MIN)).stream()
          .map(device -> world.nodes().get(device.id().value()))
          .toList();

  @BeforeEach
  void afterTheFirstPass() {
    pass(5 * SECOND);
  }

  private void pass(long millis) {
    world.runUntil(world.now() + millis);
  }

  private void deleteLongAgo(int count) {
    ModelState lapsed =
        ModelState.tombstone((world.now() - 3 * SimWorld.RECLAIM_AGE.toMillis()) * 100);
    for (SimNode node : primaries) {
      for (int i = 0; i < count; i++) {
        node.device.write(RecordName.of(new ObjectHash(1, i)), lapsed);
      }
      node.device.clearDue();
    }
    world.calls().clear();
  }

  @Test
  void allPrimariesForgetAtOnceSoThatNoPassComparesRecords() {
    deleteLongAgo(400);
    primaries.getFirst().replicator.passNow();
    pass(5 * SECOND);
    assertThat(primaries).allMatch(node -> node.device.records().isEmpty());
    pass(90 * SECOND);
    assertThat(world.calls()).doesNotContainKeys("leaves", "records");
    assertThat(world.calls().get("forget-PURGED") + world.calls().get("forget-LAPSED"))
        .isEqualTo(6);
  }

  @Test
  void whatOnePassLeavesTheNextTakesWithoutAPause() {
    deleteLongAgo(TombstoneReclaim.REQUESTS_PER_PASS + 10);
    SimNode first = primaries.getFirst();
    first.device.tombstonesPerPage = 1;
    first.replicator.passNow();
    pass(24 * SECOND);
    assertThat(first.device.records().size()).isZero();
    assertThat(first.replicator.status().holdings().getFirst().pass().number()).isEqualTo(4);
  }

  private void holdSince(Instant since) {
    Horizon horizon = Horizon.of(Instant.MAX, Map.of(SimDevice.CONTAINER, since));
    primaries.forEach(node -> node.horizon = Optional.of(horizon));
  }

  @Test
  void heldTombstonesAreReadOnceInAReclaimAgeWhileOthersGoOnTime() {
    long age = SimWorld.RECLAIM_AGE.toMillis();
    SimDevice first = primaries.getFirst().device;
    RecordName other = RecordName.of(new ObjectHash(2, 0));
    holdSince(Instant.ofEpochMilli(world.now() - 4 * age));
    deleteLongAgo(250);
    for (SimNode node : primaries) {
      node.device.containerOf = hash -> hash.high() == 1 ? SimDevice.CONTAINER : ObjectHash.MAX;
    }
    pass(3 * age / 2);
    assertThat(first.recordsRead).isEqualTo(250);

    for (SimNode node : primaries) {
      node.device.write(other, ModelState.tombstone((world.now() - age) * 100));
      node.device.clearDue();
    }
    pass(age / 4);
    assertThat(primaries).allMatch(node -> node.device.records().size() == 250);
    assertThat(first.recordsRead).isBetween(250, 251);
  }

  @Test
  void whatAHoldHasLeftBehindGoesAlthoughAnEarlierHoldStays() {
    long age = SimWorld.RECLAIM_AGE.toMillis();
    Instant early = Instant.ofEpochMilli(world.now() - 4 * age);
    holdSince(early);
    deleteLongAgo(10);
    pass(3 * age / 2);
    assertThat(primaries).allMatch(node -> node.device.records().size() == 10);

    Map<ObjectHash, Instant> holds =
        Map.of(ObjectHash.MAX, early, SimDevice.CONTAINER, Instant.ofEpochMilli(world.now()));
    primaries.forEach(node -> node.horizon = Optional.of(Horizon.of(Instant.MAX, holds)));
    pass(age);
    assertThat(primaries).allMatch(node -> node.device.records().isEmpty());
  }

  @Test
  void aPeerThatCouldNotBeToldForgetsByItself() {
    SimNode peer = primaries.getLast();
    peer.device.failsToForget = true;
    deleteLongAgo(10);
    primaries.getFirst().replicator.passNow();
    pass(5 * SECOND);
    assertThat(primaries)
        .filteredOn(node -> !node.device.records().isEmpty())
        .containsExactly(peer);
    assertThat(primaries.getFirst().replicator.status().holdings().getFirst().faults()).isEmpty();
    pass(90 * SECOND);
    assertThat(peer.device.records()).isEmpty();
  }
}
