package org.martlet.replicator.fragment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.replicator.run.FragmentStatus;

@Tag("slow")
class FragmentRepairTest {
  private static final int INTERVAL = (int) SimCluster.INTERVAL.toSeconds();
  private static final int LONG = 2 * Scheme.UNIT + 17;

  private final List<SimBody> bodies = new ArrayList<>();
  private SimCluster cluster;

  /// Node i is primary i of all partitions; two more are handoffs.
  private void start(Scheme scheme) {
    start(scheme, scheme.fragments() + 2);
  }

  private void start(Scheme scheme, int machines) {
    cluster = new SimCluster(scheme, machines, 1);
    ring(IntStream.range(0, scheme.fragments()).toArray());
    cluster.nodes.forEach(node -> node.loops.remove("sweep"));
    cluster.run(1);
  }

  /// As machines that have just joined, the nodes know no previous ring.
  private void ring(int... rows) {
    cluster.bodyRing = cluster.ring(partition -> Arrays.stream(rows).mapToObj(this::node).toList());
    cluster.nodes.forEach(SimNode::learnRings);
    cluster.nodes.forEach(node -> node.bodyRings.settled(node.bodyRings.previous()));
  }

  private SimNode node(int id) {
    return cluster.nodes.get(id);
  }

  private SimBody upload(String name, int length, Integer... missing) throws ReplicaFault {
    SimBody body =
        SimBody.of(name, cluster.scheme, length, cluster.clock.instant(), cluster.random);
    for (int row = 0; row < cluster.scheme.fragments(); row++) {
      if (!List.of(missing).contains(row)) {
        body.write(row, cluster.homes(body).get(row).fragments);
      }
    }
    return body;
  }

  private SimBody commit(SimBody body) {
    cluster.nodes.forEach(node -> node.records.versions.add(body.name()));
    bodies.add(body);
    return body;
  }

  private void store(int count, Integer... missing) throws ReplicaFault {
    for (int i = 0; i < count; i++) {
      commit(upload("o" + bodies.size(), 5, missing));
    }
  }

  /// One pass of one node, while all others stand still.
  private void pass(int id) {
    node(id).repair.passNow();
    node(id).loops.get("pass-fragments-1").run();
  }

  private long rebuilt() {
    return cluster.sum(status -> status.done().rebuilt());
  }

  @Test
  void twoEmptyDisksAreRebuiltAndPayForWhatTheyWrite() throws Exception {
    start(new Scheme(4, 2));
    commit(upload("long", LONG));
    store(20);
    node(1).replaceDisk();
    node(5).replaceDisk();
    assertThat(node(1).ringState().complete()).isFalse();
    cluster.run(1);
    cluster.assertHasExactly(bodies);
    assertThat(rebuilt()).isEqualTo(42);
    assertThat(node(1).paid).isEqualTo(LONG + 20 * 5);
  }

  @Test
  void sourcesThatBreakOffOrHaveWrongBytesAreReplaced() throws Exception {
    start(new Scheme(2, 3));
    for (int i = 0; i < 6; i++) {
      SimBody body = commit(upload("o" + i, LONG, 0));
      node(1).fragments.rotten.add(body.inRow(1));
      node(2).fragments.stored.get(body.inRow(2)).bytes()[7] ^= 1;
    }
    pass(0);
    assertThat(node(1).fragments.stored).hasSizeLessThan(6);
    assertThat(bodies)
        .allSatisfy(
            body ->
                assertThat(node(0).fragments.stored.get(body.inRow(0)).bytes())
                    .isEqualTo(body.fragments()[0]));
  }

  @Test
  void theBodiesWithTheFewestFragmentsComeFirstAcrossPartitions() throws Exception {
    start(new Scheme(2, 3));
    store(10, 0, 1, 2);
    store(10, 0, 1);
    store(10, 0);
    pass(0);
    List<FragmentName> names = bodies.stream().map(body -> body.inRow(0)).toList();
    assertThat(node(0).fragments.written.stream().map(name -> names.indexOf(name) / 10))
        .hasSize(30)
        .isSorted();
  }

  @Test
  void aLongRepairReportsItsProgressAndTurnsToWhatBecomesUrgent() throws Exception {
    start(new Scheme(2, 2));
    int page = Pages.FRAGMENTS;
    store(7 * page, 0);
    cluster.beforeRequest =
        (sender, method) ->
            cluster.clock.advance(Duration.ofSeconds(method.equals("writePage") ? 10 : 0));
    pass(0);
    assertThat(node(0).status().done().lately()).isEqualTo(4 * page);
    assertThat(node(0).status().left()).isEqualTo(3 * page);
    assertThat(node(0).status().eta()).contains(Duration.ofSeconds(30));
    store(1, 0, 1);
    pass(0);
    assertThat(node(0).fragments.written.get(4 * page)).isEqualTo(bodies.getLast().inRow(0));
  }

  @Test
  void aRingChangeCopiesEachMovedFragmentOnceAlsoBetweenRows() throws Exception {
    start(new Scheme(2, 2));
    store(20);
    ring(1, 0, 4, 3);
    pass(4);
    assertThat(node(4).fragments.stored).hasSize(20);
    cluster.run(3);
    cluster.assertHasExactly(bodies);
    assertThat(rebuilt()).isZero();
    assertThat(cluster.sum(status -> status.done().copied())).isEqualTo(60);
  }

  @Test
  void aHandoverReplacesARottenFragmentOnItsPrimary() throws Exception {
    start(new Scheme(2, 1));
    SimBody body = commit(upload("o", LONG, 1));
    body.write(0, node(4).fragments);
    node(0).fragments.rotten.add(body.inRow(0));

    pass(4);

    node(0).fragments.scrub();
    assertThat(node(0).fragments.stored).containsKey(body.inRow(0));
    assertThat(node(4).fragments.stored).isEmpty();
  }

  @Test
  void aHandoverKeepsItsFragmentWhileThePrimaryKeepsWrongBytes() throws Exception {
    start(new Scheme(2, 1));
    SimBody body = commit(upload("o", LONG));
    body.write(0, node(4).fragments);
    node(0).fragments.stored.get(body.inRow(0)).bytes()[7] ^= 1;

    pass(4);

    assertThat(node(4).fragments.stored).containsKey(body.inRow(0));
    assertThat(node(4).paid).isEqualTo(LONG);
    assertThat(node(0).fragments.openReads).isZero();
  }

  @Test
  void aFragmentThatIsHandedOverDuringItsRepairIsNotRebuilt() throws Exception {
    start(new Scheme(2, 2));
    store(5);
    ring(0, 1, 2, 4);
    cluster.beforeRequest =
        (sender, method) -> {
          if (sender == node(4) && method.equals("readPage")) {
            pass(3);
          }
        };
    pass(4);
    assertThat(node(4).fragments.stored).hasSize(5);
    assertThat(rebuilt()).isZero();
  }

  @Test
  void aFormerPrimaryIsAwaitedForAWhileUnlessABodyHasNoFragmentToSpare() throws Exception {
    start(new Scheme(2, 2));
    store(5);
    store(1, 0);
    node(3).up = false;
    ring(0, 1, 2, 4);
    pass(4);
    assertThat(rebuilt()).isOne();
    assertThat(node(4).ringState().settled()).isFalse();
    cluster.run(4 * INTERVAL);
    assertThat(node(4).fragments.stored).hasSize(6);
  }

  @Test
  void aRingDoesNotSettleBeforeTheNewPrimaryHasRoomAndTheSameRing() throws Exception {
    start(new Scheme(2, 1));
    store(5);
    Ring before = cluster.bodyRing;
    ring(0, 1, 3);
    node(3).fragments.full = true;
    node(3).fragments.refusal = ReplicaFault.Kind.UNAVAILABLE;
    cluster.run(5);
    assertThat(node(3).ringState().complete()).isFalse();
    node(3).fragments.full = false;
    node(3).bodyRings.replace(before);
    cluster.run(INTERVAL);
    assertThat(node(2).ringState().settled()).isFalse();
    assertThat(node(2).status().left()).isEqualTo(5);
    node(3).learnRings();
    cluster.run(INTERVAL);
    cluster.assertHasExactly(bodies);
  }

  @Test
  void hintsAreFollowedLongBeforeTheNextPass() throws Exception {
    start(new Scheme(2, 2));
    SimBody missed = upload("missed", 5, 3);
    node(0).fragments.hintMissed(SimCluster.POLICY, List.of(missed.inRow(3)));
    commit(upload("handoff", 5, 2)).write(2, node(5).fragments);
    node(1).fragments.rotten.add(commit(upload("rotten", 5)).inRow(1));
    node(1).fragments.scrub();
    cluster.run(2);
    assertThat(rebuilt()).isOne();
    commit(missed);
    cluster.run(2);
    cluster.assertHasExactly(bodies);
    assertThat(rebuilt()).isEqualTo(2);
  }

  @Test
  void aHintAndAPassDoNotRebuildTheSameFragmentAtOnce() throws Exception {
    start(new Scheme(2, 2));
    store(1, 0);
    node(0).fragments.hintMissed(SimCluster.POLICY, List.of(bodies.getFirst().inRow(0)));
    cluster.clock.advance(Duration.ofSeconds(1));
    cluster.beforeRequest =
        (sender, method) -> {
          if (method.equals("writePage")) {
            node(0).loops.get("hints").runIfDue();
          }
        };
    pass(0);
    assertThat(rebuilt()).isOne();
  }

  @Test
  void aDeviceThatIsBackIsToldWhatItHasMissed() throws Exception {
    start(new Scheme(2, 2));
    node(3).up = false;
    store(1, 3);
    node(0).fragments.hintMissed(SimCluster.POLICY, List.of(bodies.getFirst().inRow(3)));
    cluster.run(6);
    node(3).up = true;
    cluster.run(5);
    cluster.assertHasExactly(bodies);
  }

  @Test
  void bodiesWithoutARecordAreNeitherRebuiltNorReported() throws Exception {
    start(new Scheme(2, 2));
    upload("readable", 5, 0);
    upload("remains", 5, 1, 2, 3);
    store(1, 0, 1, 2);
    cluster.run(2 * INTERVAL);
    assertThat(rebuilt()).isZero();
    assertThat(cluster.counted()).isEqualTo(Map.of(1, 1L));
    assertThat(node(0).status().bodiesIn(FragmentStatus.State.UNREADABLE)).isOne();
  }

  @Test
  void eachBodyIsCountedOnceAlsoWhileDevicesAreDown() throws Exception {
    start(new Scheme(2, 2));
    store(30);
    for (FragmentStatus.State state : FragmentStatus.State.values()) {
      int down = state.ordinal();
      cluster.run(INTERVAL);
      assertThat(cluster.counted()).isEqualTo(Map.of(4 - down, 30L));
      assertThat(node(down).status().bodiesIn(state)).isEqualTo(30);
      assertThat(node(down).status().unreached()).hasSize(down);
      assertThat(node(down).status().reached()).isEqualTo((4 - down) / 4.0);
      assertThat(node(down).status().isFilled()).isTrue();
      node(down).up = false;
    }
    assertThat(cluster.nodes).allMatch(node -> node.fragments.listed == 0 && node.marks > 0);
  }

  @Test
  void oneGapAmongManyBodiesIsFoundWithoutListingThemAll() throws Exception {
    start(new Scheme(2, 1));
    store(2400);
    store(1, 0);
    pass(0);
    assertThat(cluster.counted()).isEqualTo(Map.of(2, 1L, 3, 2400L));
    assertThat(rebuilt()).isOne();
    assertThat(node(1).fragments.listed).isLessThan(Descent.FEW);
  }

  @Test
  void theVersionsOfOneNameMayFillSeveralPages() throws Exception {
    start(new Scheme(2, 1));
    for (int i = 0; i < 1200; i++) {
      commit(upload("one", 1, i % 12));
    }
    pass(0);
    assertThat(cluster.counted()).isEqualTo(Map.of(2, 300L, 3, 900L));
    assertThat(rebuilt()).isEqualTo(100);
    ring(3, 1, 2);
    pass(0);
    assertThat(node(3).fragments.stored).hasSize(1200);
  }

  @Test
  void wholeCopiesFollowTheReplicaCountAndIgnoreRows() throws Exception {
    start(Scheme.copies(3));
    store(10);
    ring(2, 0, 1, 3);
    cluster.run(2);
    cluster.assertHasExactly(bodies);
    ring(3, 0);
    cluster.run(2);
    cluster.assertHasExactly(bodies);
    assertThat(cluster.sum(status -> status.done().copied())).isEqualTo(10);
  }

  @Test
  void aReplicatedPolicyWithoutBodiesAsksEachServerOnceInAnInterval() {
    start(Scheme.copies(3));
    cluster.requests = 0;
    cluster.run(10 * INTERVAL);
    assertThat(cluster.requests).isEqualTo(10 * 3 * 2);
  }

  @Test
  void uploadsUnderWayDoNotMakeEachPassAskAllDevices() throws Exception {
    start(new Scheme(2, 1), 100);
    upload("under way", 5, 1, 2);

    assertThat(requestsOfNext("pass-fragments-1")).isBetween(1L, 20L);
  }

  @Test
  void aHintDoesNotAskAllDevicesAfterARestart() throws Exception {
    start(new Scheme(2, 1), 100);
    store(1, 0);
    node(0).start();
    node(0).fragments.hintMissed(SimCluster.POLICY, List.of(bodies.getFirst().inRow(0)));

    assertThat(requestsOfNext("hints")).isLessThan(20);
    assertThat(rebuilt()).isOne();
  }

  @Test
  void aBodyThatSeemsUnreadableIsSoughtOnAllDevices() throws Exception {
    start(new Scheme(2, 1), 100);
    commit(upload("far", 5, 0, 1)).write(1, node(50).fragments);

    requestsOfNext("pass-fragments-1");
    requestsOfNext("pass-fragments-1");

    assertThat(rebuilt()).isOne();
  }

  @Test
  void deletedBodiesOnADeviceThatIsBackDoNotDelayItsRepair() throws Exception {
    start(new Scheme(2, 1));
    for (int i = 0; i < 400; i++) {
      upload("deleted" + i, 1, 1, 2);
    }
    store(1, 0);

    assertThat(requestsOfNext("pass-fragments-1")).isLessThan(50);
    assertThat(cluster.counted()).isEqualTo(Map.of(2, 1L));
    assertThat(rebuilt()).isOne();
  }

  @Test
  void aFullPrimaryIsNotAskedAboutEachFragmentInEachPass() throws Exception {
    start(new Scheme(2, 1));
    store(400);
    ring(3, 1, 2);
    node(3).fragments.full = true;

    assertThat(requestsOfNext("pass-fragments-1")).isLessThan(100);
    assertThat(node(0).status().left()).isEqualTo(400);
  }

  /// Of a loop of node 0, after an interval.
  private long requestsOfNext(String loop) {
    cluster.clock.advance(SimCluster.INTERVAL);
    cluster.requests = 0;
    node(0).loops.get(loop).run();
    return cluster.requests;
  }

  @Test
  void aBodyOfAnotherSchemeStaysWhereItIs() throws Exception {
    start(new Scheme(2, 1));
    SimBody copies =
        commit(SimBody.of("o", Scheme.copies(3), 5, cluster.clock.instant(), cluster.random));
    copies.write(0, node(0).fragments);
    copies.write(1, node(1).fragments);
    cluster.run(INTERVAL);
    assertThat(node(1).fragments.stored).containsOnlyKeys(copies.inRow(1));
  }

  /// Only a device with partitions is a handoff. So one has the last, which gets no bodies.
  private void ringWithHandoff(int handoff, int... rows) {
    cluster.bodyRing =
        cluster.ring(
            partition ->
                Arrays.stream(rows)
                    .mapToObj(id -> node(id == 0 && partition.value() == 3 ? handoff : id))
                    .toList());
    cluster.nodes.forEach(SimNode::learnRings);
    cluster.run(2 * INTERVAL);
  }

  private void storeBeforeTheLastPartition(int count) throws ReplicaFault {
    for (int n = 0; bodies.size() < count; n++) {
      SimBody body =
          SimBody.of("o" + n, cluster.scheme, 5, cluster.clock.instant(), cluster.random);
      if (cluster.bodyRing.partition(body.name().hash()).value() < 3) {
        commit(upload("o" + n, 5));
      }
    }
  }

  /// Node 2 is drained, and its fragments belong on node 3, which is full.
  private void drainToAFullNode(int handoff) {
    node(3).fragments.full = true;
    cluster.drained.add(node(2));
    ringWithHandoff(handoff, 0, 1, 3);
  }

  @Test
  void aDrainEndsBesideAFullPrimaryIfAHandoffCanStandIn() throws Exception {
    start(new Scheme(2, 1));
    storeBeforeTheLastPartition(5);
    drainToAFullNode(4);

    assertThat(node(2).fragments.stored).isEmpty();
    assertThat(node(4).fragments.stored).hasSize(5);
    assertThat(cluster.nodes).allMatch(node -> node.ringState().settled());

    node(3).fragments.full = false;
    cluster.run(4 * INTERVAL);
    cluster.assertHasExactly(bodies);
  }

  @Test
  void aDrainThatWasCutOffGoesOnWithTheCopyOnTheHandoff() throws Exception {
    start(new Scheme(2, 1));
    storeBeforeTheLastPartition(7);
    bodies.get(0).write(2, node(4).fragments);
    bodies.get(1).write(2, node(4).fragments);
    node(4).fragments.rotten.add(bodies.get(1).inRow(2));
    drainToAFullNode(4);

    assertThat(node(2).fragments.stored).isEmpty();
    assertThat(node(4).fragments.stored).hasSize(7);
    assertThat(node(4).fragments.rotten).isEmpty();
  }

  @Test
  void aDrainGivesNoMachineMoreFragmentsThanTheRingDoesAndNamesTheFullDisk() throws Exception {
    start(new Scheme(2, 1), 4);
    storeBeforeTheLastPartition(5);
    drainToAFullNode(0);

    assertThat(node(2).fragments.stored).hasSize(5);
    assertThat(node(2).ringState().settled()).isFalse();
    assertThat(node(2).repair.passes(Budget.Waiting.NOT).toString())
        .contains("192.0.2.3:6200/d3 is full", "make room");
  }

  @Test
  void aHandoffStandsInForOneFragmentOfABody() throws Exception {
    start(new Scheme(2, 2), 7);
    storeBeforeTheLastPartition(5);
    node(4).fragments.full = true;
    node(5).fragments.full = true;
    cluster.drained.addAll(List.of(node(1), node(2)));
    ringWithHandoff(6, 0, 4, 5, 3);

    assertThat(node(6).fragments.stored).hasSize(5);
    assertThat(node(1).fragments.stored.size() + node(2).fragments.stored.size()).isEqualTo(5);
  }
}
