package org.martlet.replicator.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.fragment.SimRecords.Entry;

/// The sweepers of seven machines, and one object whose record begins on the first three.
@Tag("slow")
class MovingRecordsSimTest {
  private static final int LONG = 200;

  private final SimCluster cluster = new SimCluster(new Scheme(2, 1), 7, 1);
  private final List<SimNode> nodes = cluster.nodes;
  private final List<SimNode> following = new ArrayList<>(nodes);
  private final SimBody body =
      SimBody.of("o", cluster.scheme, 9, cluster.clock.instant(), cluster.random);

  @BeforeEach
  void store() throws ReplicaFault {
    moveRecordsTo(0, 1, 2);
    nodes.forEach(SimNode::start);
    for (int row = 0; row < 3; row++) {
      body.write(row, cluster.homes(body).get(row).fragments);
      nodes.get(row).records.commit(new Entry(body.name().hash(), 1, 0, Optional.of(body)));
    }
    cluster.run(LONG);
  }

  @Test
  void aFailedDeletionCostsNoBodyAfterARestartInTheMiddleOfAMove() {
    deleteOn(0);
    moveRecordsTo(0, 3, 4);
    nodes.forEach(SimNode::start);
    assertBodyOutlivesTheDeletion();
  }

  @Test
  void aFailedDeletionCostsNoBodyWhileRecordsMoveBack() {
    moveRecordsTo(0, 3, 4);
    replicate();
    deleteOn(0);
    moveRecordsTo(0, 1, 2);
    assertBodyOutlivesTheDeletion();
  }

  @Test
  void aMachineThatHasMissedAWrongRingAndItsRollbackKeepsItsFragment() {
    Ring right = cluster.recordRing;
    SimNode stale =
        cluster.homes(body).stream()
            .filter(home -> nodes.indexOf(home) > 2)
            .findAny()
            .orElseThrow();
    following.remove(stale);
    cluster.recordRing = cluster.ring(any -> following.subList(3, 6));
    followRings();
    replicate();
    cluster.recordRing = right;
    followRings();

    cluster.run(LONG);
    assertThat(stale.fragments.stored).hasSize(1);
    replicate();
    cluster.run(LONG);
    cluster.assertHasExactly(List.of(body));
  }

  @Test
  void spaceReturnsAfterARestartThoughAnotherMachineIsDead() {
    SimNode dead = nodes.getLast();
    nodes.forEach(SimNode::start);
    dead.up = false;
    deleteOn(0, 1, 2);
    cluster.run(LONG);
    for (SimNode node : nodes.subList(0, 6)) {
      assertThat(node.fragments.stored).isEmpty();
      assertThat(node.records.notes(0, 1)).isEmpty();
    }
  }

  @Test
  void aDeletionThatHasOvertakenItsRecordFreesTheBodyOnceTheMoveHasEnded() {
    deleteOn(0);
    moveRecordsTo(0, 3, 4);
    replicate();
    cluster.run(LONG);
    cluster.assertHasExactly(List.of());
  }

  private void assertBodyOutlivesTheDeletion() {
    cluster.run(LONG);
    nodes.getFirst().replaceDisk();
    replicate();
    cluster.run(LONG);
    cluster.assertHasExactly(List.of(body));
  }

  private void deleteOn(int... devices) {
    for (int device : devices) {
      nodes.get(device).records.commit(new Entry(body.name().hash(), 2, 0, Optional.empty()));
    }
  }

  private void moveRecordsTo(int... devices) {
    cluster.recordRing = cluster.ring(any -> IntStream.of(devices).mapToObj(nodes::get).toList());
    followRings();
  }

  private void replicate() {
    nodes.forEach(node -> node.records.replicate());
    followRings();
  }

  private void followRings() {
    following.forEach(SimNode::followRings);
  }
}
