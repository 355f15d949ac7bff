package org.martlet.replicator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.device.Horizon;
import org.martlet.common.model.DeviceId;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.PartitionId;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.recon.ReplicationReport.RepairStatus;
import org.martlet.common.replication.BodyEtag;
import org.martlet.common.replication.DataClock;
import org.martlet.common.replication.Repairs;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.replicator.plan.ModelState;
import org.martlet.replicator.run.ReplicationStatus.HoldingStatus;

/// The replicators of four nodes, in the time of a [SimWorld] in which nothing goes wrong but what
/// a test makes go wrong.
class ReplicatorTest {
  private static final RecordName HASH = RecordName.of(new ObjectHash(1, 1));
  private static final long SECOND = 1000;

  private final SimWorld world = SimWorld.calm();
  private final PartitionId partition = world.ring().partition(HASH.hash());
  private final List<SimNode> primaries =
      world.ring().primaries(partition).stream().map(this::node).toList();
  private final SimNode other =
      world.nodes().stream().filter(node -> !primaries.contains(node)).findFirst().orElseThrow();

  private SimNode node(RingDevice device) {
    return world.nodes().get(device.id().value());
  }

  private ModelState put(SimNode... nodes) {
    ModelState state = ModelState.put(world.now() * 100, 7, 1);
    for (SimNode node : nodes) {
      node.device.write(HASH, state);
      node.device.clearDue();
    }
    return state;
  }

  private SimNode primary(int number) {
    return primaries.get(number);
  }

  private void pass(long millis) {
    world.runUntil(world.now() + millis);
  }

  private static HoldingStatus status(SimNode node) {
    return node.replicator.status().holdings().getFirst();
  }

  private static RepairStatus repairs(SimNode node) {
    return node.replicator.status().repairs().getFirst();
  }

  /// Past the first passes of all nodes; the next ones are 25 seconds away at least.
  @BeforeEach
  void afterTheFirstPass() {
    pass(5 * SECOND);
    assertThat(status(primary(0)).pass().number()).isEqualTo(1);
  }

  @Test
  void aDamagedCopyIsFetchedBackWithoutWaitingForAPass() {
    ModelState state = put(primary(0), primary(1), primary(2));
    primary(1).device.quarantine(HASH, world.now());
    pass(3 * SECOND);
    assertThat(primary(1).device.state(HASH)).isEqualTo(state);
    assertThat(repairs(primary(1)).done()).isEqualTo(1);
    assertThat(status(primary(1)).pass().number()).isEqualTo(1);
  }

  @Test
  void aDamagedCopyIsFetchedFromTheOneThatHasTheNewest() {
    put(primary(0));
    pass(1);
    ModelState newer = put(primary(2));
    primary(1).device.wantRepair(HASH, Repairs.Reason.DAMAGED);
    pass(3 * SECOND);
    assertThat(primary(1).device.state(HASH)).isEqualTo(newer);
  }

  @Test
  void theLastCopyThatWasDamagedIsReportedAsLost() {
    put(primary(0));
    primary(0).device.quarantine(HASH, world.now());
    pass(3 * SECOND);
    assertThat(repairs(primary(0)).lost()).isEqualTo(1);
    assertThat(repairs(primary(0)).queued()).isZero();
  }

  @Test
  void aWriteThatLeftAPrimaryOutIsBroughtThereAtOnce() {
    ModelState state = put(primary(0), primary(1));
    primary(0).device.wantRepair(HASH, Repairs.Reason.MISSED);
    pass(3 * SECOND);
    assertThat(primary(2).device.state(HASH)).isEqualTo(state);
    assertThat(status(primary(0)).pass().number()).isEqualTo(1);
  }

  @Test
  void aHandoffStaysUntilItsPrimaryIsBackAndThenGoesHomeAtOnce() {
    primary(2).crash();
    ModelState state = put(primary(0), primary(1), other);
    pass(120 * SECOND);
    assertThat(other.device.state(HASH)).isEqualTo(state);
    assertThat(status(other).pass().waiting())
        .containsExactly(PeerHealth.label(deviceOf(primary(2))) + " does not answer");
    assertThat(status(other).backlog().handoffPartitions()).isEqualTo(1);
    assertThat(status(other).ring().settled()).isFalse();
    primary(2).start();
    long passes = status(other).pass().number();
    pass(35 * SECOND);
    assertThat(primary(2).device.state(HASH)).isEqualTo(state);
    assertThat(other.device.state(HASH)).isNull();
    pass(60 * SECOND);
    assertThat(status(other).pass().number()).isGreaterThan(passes);
    assertThat(status(other).ring().settled()).isTrue();
  }

  @Test
  void aCopyIsDeliveredWhileOnlyAMinorityOfItsPrimariesIsSilent() {
    primary(1).crash();
    primary(2).crash();
    ModelState state = put(other);
    pass(120 * SECOND);
    assertThat(status(other).ring().delivered()).isFalse();

    primary(1).start();
    pass(120 * SECOND);
    assertThat(primary(1).device.state(HASH)).isEqualTo(state);
    assertThat(status(other).ring().settled()).isFalse();
    assertThat(status(other).ring().delivered()).isTrue();
  }

  private RingDevice deviceOf(SimNode node) {
    RingDevice device = world.ring().device(node.device.id);
    assertThat(device).isNotNull();
    return device;
  }

  @Test
  void aHandoffThatWaitsForASilentPrimaryCostsNothingMoreAtEachPass() {
    primary(2).crash();
    put(primary(0), primary(1), other);
    pass(100 * SECOND);
    other.crash();
    other.start();
    pass(40 * SECOND);
    Map<String, Integer> before = new TreeMap<>(world.calls());
    pass(60 * SECOND);
    assertThat(world.calls().get("look")).isGreaterThan(before.get("look"));
    assertThat(world.calls().get("merge")).isEqualTo(before.get("merge"));
    assertThat(world.calls().get("records")).isEqualTo(before.get("records"));
  }

  @Test
  void aHandoffIsNotDroppedBeforeTheListingHasHeardOfIt() {
    ModelState state = ModelState.put(world.now() * 100, 7, 1);
    other.device.write(HASH, state);
    pass(40 * SECOND);
    assertThat(primaries).allMatch(node -> state.equals(node.device.state(HASH)));
    assertThat(other.device.state(HASH)).isEqualTo(state);
    other.device.clearDue();
    pass(40 * SECOND);
    assertThat(other.device.state(HASH)).isNull();
  }

  @Test
  void aDeviceIsInTouchAsLongAsTheRingHasItEvenIfNobodyAnswers() {
    world.nodes().stream().filter(node -> node != other).forEach(node -> cut(other, node));
    pass(120_000);
    int before = inTouch(other);
    pass(120_000);
    assertThat(inTouch(other)).isGreaterThan(before);

    RingDevice another = RingDevice.of(new DeviceId(9), 1, 9, "192.0.2.9", 6200, "another", 100);
    other.device.ring = Ring.of(0, List.of(another), new int[][] {{9}}, 99);
    pass(120_000);
    int gone = inTouch(other);
    pass(120_000);
    assertThat(inTouch(other)).isEqualTo(gone);
  }

  private void cut(SimNode one, SimNode two) {
    world.cut(one.device.id.value(), two.device.id.value(), 3_600_000);
    world.cut(two.device.id.value(), one.device.id.value(), 3_600_000);
  }

  private int inTouch(SimNode node) {
    return node.device.inTouch;
  }

  @Test
  void aReplacedDeviceVotesOnlyOnceOthersHaveFilledIt() {
    int records = 2 * ObjectExchange.PAGE + 1;
    for (int i = 0; i < records; i++) {
      ModelState state = ModelState.put(world.now() * 100, 7, 1);
      for (SimNode node : primaries) {
        node.device.write(RecordName.of(new ObjectHash(1, i)), state);
      }
    }
    primaries.forEach(node -> node.device.clearDue());
    SimNode replaced = primary(2);
    replace(replaced);
    replaced.device.full = true;
    pass(70 * SECOND);
    assertThat(status(replaced).pass().number()).isGreaterThan(1);
    assertThat(replaced.device.knowsAll).isFalse();
    replaced.device.full = false;
    pass(70 * SECOND);
    assertThat(replaced.device.records()).hasSize(records);
    assertThat(replaced.device.knowsAll).isTrue();
  }

  @Test
  void aDeviceThatOthersHaveFilledDoesNotWaitForTheIntervalToVote() {
    ModelState large = ModelState.put(world.now() * 100, 1 << 30, 1);
    List.of(primary(0), primary(1)).forEach(node -> node.device.write(HASH, large));
    replace(primary(2));
    step(primary(2), "pass-");
    assertThat(primary(2).device.knowsAll).as("it is too large to fetch").isFalse();
    assertThat(status(primary(2)).ring().complete()).isFalse();
    primary(2).device.write(HASH, large);
    pass(2 * SECOND);
    assertThat(primary(2).device.knowsAll).isTrue();
    assertThat(status(primary(2)).ring().complete()).isTrue();
  }

  @Test
  void aLargeRecordWithoutABodyKeepsNoDeviceFromVoting() {
    primary(0).device.write(HASH, ModelState.put(world.now() * 100, 1 << 30, 1));
    replace(primary(2));
    primary(2).device.orphans.add(HASH);
    step(primary(2), "pass-");
    assertThat(primary(2).device.knowsAll).isTrue();
  }

  @Test
  void aDeviceGetsBackWhatItsOrphanHasReplacedAlsoWhileAPrimaryIsAway() {
    ModelState acknowledged = put(primary(1), primary(2));
    primary(2).crash();
    pass(1);
    primary(1).device.swept.add(put(primary(0)));
    primary(0).device.gone.add(HASH);

    primary(0).replicator.passNow();
    step(primary(0), "pass-");

    assertThat(primary(0).device.state(HASH)).isEqualTo(acknowledged);
  }

  @Test
  void oneOfTwoReplicasGetsNoVoteWhileItHasAReplacedRecord() {
    int[][] rows = {{primary(0).device.id.value()}, {primary(1).device.id.value()}};
    Ring two = Ring.of(0, world.ring().devices(), rows, 99);
    world.nodes().forEach(node -> node.device.ring = two);
    put(primary(0));
    primary(1).device.write(HASH, ModelState.put(world.now() * 100 + 1, 7, 1));
    primary(0).device.knowsAll = false;

    step(primary(0), "pass-");
    assertThat(primary(0).device.knowsAll).isFalse();

    step(primary(1), "pass-");
    primary(0).replicator.passNow();
    step(primary(0), "pass-");
    assertThat(primary(0).device.knowsAll).isTrue();
  }

  @Test
  void anOldOrphanOnAHandoffHoldsUpNoRing() {
    other.device.write(HASH, ModelState.put(1, 7, 1));
    other.device.clearDue();
    other.replicator.passNow();
    step(other, "pass-");
    assertThat(status(other).backlog().handoffsHeld()).isOne();

    other.device.gone.add(HASH);
    other.replicator.passNow();
    step(other, "pass-");
    assertThat(status(other).backlog().handoffsHeld()).isZero();
    assertThat(status(other).ring().settled()).isTrue();
  }

  /// As in a new cluster, whose nodes start one after the other.
  @Test
  void newDevicesVoteAsSoonAsTheLastOneIsThereAndNotBefore() {
    primary(2).crash();
    replace(primary(0));
    replace(primary(1));
    pass(17 * SECOND);
    assertThat(primary(0).device.knowsAll).isFalse();
    assertThat(status(primary(0)).pass().number()).isLessThan(10);

    replace(primary(2));
    pass(2 * SECOND);
    assertThat(primaries).allMatch(node -> node.device.knowsAll);
  }

  private void replace(SimNode node) {
    node.crash();
    node.device.wipe(world.now());
    node.start();
  }

  @Test
  void ifOnlyLittleIsMissingADeviceFetchesItAndVotesAfterItsFirstPass() {
    ModelState state = put(primary(0), primary(1));
    replace(primary(2));
    step(primary(2), "pass-");
    assertThat(primary(2).device.state(HASH)).isEqualTo(state);
    assertThat(primary(2).device.knowsAll).isTrue();
  }

  @Test
  void aWriteThatIsOnItsWayDuringAPassKeepsNoDeviceFromVoting() {
    ModelState large = ModelState.put(world.now() * 100, 1 << 30, 1);
    List.of(primary(0), primary(1)).forEach(node -> node.device.write(HASH, large));
    replace(primary(2));
    step(primary(2), "pass-");
    assertThat(primary(2).device.knowsAll).as("it is too large to fetch").isFalse();
    SimNode late = primary(2);
    int listed = calls("in-touch");
    world.before(late, "differing", () -> onceListed(late, () -> late.device.write(HASH, large)));
    late.replicator.passNow();
    step(late, "pass-");
    assertThat(calls("in-touch")).isEqualTo(listed + 1);
    assertThat(late.device.knowsAll).isTrue();
  }

  /// After the device and both others were asked for their records.
  private void onceListed(SimNode node, Runnable action) {
    int before = calls("records");
    world.before(node, "records", () -> again(node, before + 5, action));
  }

  private void again(SimNode node, int last, Runnable action) {
    if (calls("records") == last) {
      action.run();
    } else {
      world.before(node, "records", () -> again(node, last, action));
    }
  }

  @Test
  void aDeviceThatVotesAsksForNoRecordsThatItLacks() {
    assertThat(primary(2).device.knowsAll).isTrue();
    put(primary(0), primary(1));
    int before = calls("records");
    primary(2).replicator.passNow();
    step(primary(2), "pass-");
    assertThat(calls("records")).isEqualTo(before);
    assertThat(primary(2).device.knowsAll).isTrue();
  }

  private int calls(String what) {
    return world.calls().getOrDefault(what, 0);
  }

  @Test
  void anIdlePassAsksEachPeerOnce() {
    put(primary(0), primary(1), primary(2));
    pass(60 * SECOND);
    Map<String, Integer> before = new TreeMap<>(world.calls());
    long passes = passes();
    pass(60 * SECOND);
    long made = passes() - passes;
    int peers = world.nodes().size() - 1;
    assertThat(made).isGreaterThanOrEqualTo(world.nodes().size());
    assertThat(world.calls().get("differing") - before.get("differing"))
        .isLessThanOrEqualTo((int) made * peers);
    assertThat(world.calls().get("leaves")).isEqualTo(before.get("leaves"));
    assertThat(world.calls().get("records")).isEqualTo(before.get("records"));
  }

  private long passes() {
    return world.nodes().stream().mapToLong(node -> status(node).pass().number()).sum();
  }

  @Test
  void whatAPrimaryLacksIsFoundWithinOnePassAtACostOfTheDifference() {
    for (int i = 0; i < 500; i++) {
      ModelState state = ModelState.put(world.now() * 100 + i, 7, 1);
      RecordName hash = RecordName.of(new ObjectHash((long) i << 52, i));
      world
          .ring()
          .primaries(world.ring().partition(hash.hash()))
          .forEach(
              device -> {
                node(device).device.write(hash, state);
                node(device).device.clearDue();
              });
    }
    pass(60 * SECOND);
    Map<String, Integer> before = new TreeMap<>(world.calls());
    ModelState state = put(primary(0), primary(1));
    pass(31 * SECOND);
    assertThat(primary(2).device.state(HASH)).isEqualTo(state);
    assertThat(world.calls().get("leaves") - before.getOrDefault("leaves", 0)).isLessThan(30);
    assertThat(world.calls().get("merge") - before.getOrDefault("merge", 0)).isBetween(1, 2);
  }

  @Test
  void aDeviceThatIsBackIsNotFilledByTheRegularPassAtTheSameTime() {
    SimNode first = primary(0);
    SimNode back = primary(2);
    cut(primary(1), back);
    cut(other, back);
    back.crash();
    int records = 2 * ObjectExchange.PAGE + 1;
    for (int i = 0; i < records; i++) {
      first.device.write(
          RecordName.of(new ObjectHash(1, i)), ModelState.put(world.now() * 100, 7, 1));
    }
    first.device.clearDue();
    pass(40 * SECOND);
    Optional<Instant> complete = status(first).pass().lastComplete();
    long passes = status(first).pass().number();
    AtomicInteger beside = new AtomicInteger(-1);
    world.before(
        first,
        "merge",
        () -> {
          int before = world.calls().get("merge");
          first.replicator.passNow();
          step(first, "pass-");
          beside.set(world.calls().get("merge") - before);
        });
    back.start();
    pass(15 * SECOND);
    assertThat(status(first).pass().number()).isEqualTo(passes + 1);
    assertThat(beside).hasValue(0);
    assertThat(status(first).pass().lastComplete())
        .as("what is left to another is not reached")
        .isEqualTo(complete);
    assertThat(back.device.records()).hasSize(records);
  }

  private static void step(SimNode node, String loop) {
    node.loops.stream()
        .filter(each -> each.name().startsWith(loop))
        .forEach(each -> assertThat(each.step().get()).isPositive());
  }

  /// A comparison may take hours; what is urgent does not share its workers.
  @Test
  void repairsAndDevicesThatAreBackHaveWorkersOfTheirOwn() {
    List<String> used = new ArrayList<>();
    SimNode first = primary(0);
    first.crash();
    first.nodeWorkers =
        new NodeWorkers(
            noting("repairs", used),
            noting("catch-ups", used),
            noting("handoffs", used),
            noting("comparisons", used),
            noting("transfers", used));
    first.start();
    step(first, "pass-");
    primary(2).crash();
    put(first, primary(1));
    first.device.wantRepair(HASH, Repairs.Reason.MISSED);
    used.clear();
    step(first, "repair-");
    assertThat(used).containsOnly("repairs");
    primary(2).start();
    first.device.clearDue();
    used.clear();
    pass(5 * SECOND);
    assertThat(used).contains("catch-ups").doesNotContain("comparisons", "handoffs");
  }

  private static PassWorkers noting(String name, List<String> used) {
    PassWorkers inline = new InlineWorkers();
    return new PassWorkers() {
      @Override
      public <T> void each(Collection<T> items, Step<T> step) throws LocalFault {
        used.add(name);
        inline.each(items, step);
      }
    };
  }

  @Test
  void aLeafOfManyPagesIsPushedWholeInOnePass() {
    SimNode first = primary(0);
    int records = 2 * ObjectExchange.PAGE + 1;
    for (int i = 0; i < records; i++) {
      first.device.write(
          RecordName.of(new ObjectHash(1, i)), ModelState.put(world.now() * 100, 7, 1));
    }
    first.device.clearDue();
    long passes = status(first).pass().number();
    first.replicator.passNow();
    pass(20 * SECOND);
    assertThat(status(first).pass().number()).isEqualTo(passes + 1);
    assertThat(primary(1).device.records()).hasSize(records);
    assertThat(primary(2).device.records()).hasSize(records);
  }

  @Test
  void aNewRingMovesDataAtOnceAndIsThenSettled() {
    ModelState state = put(primary(0), primary(1), primary(2));
    world.adopt(world.moved(partition, primary(1).device.id, other.device.id), 1);
    pass(4 * SECOND);
    assertThat(other.device.state(HASH)).isEqualTo(state);
    assertThat(primary(1).device.state(HASH)).isNull();
    assertThat(status(primary(1)).ring().settled()).isTrue();
    assertThat(status(primary(1)).ring().version()).isEqualTo(2);
    assertThat(world.isSettled()).isTrue();
  }

  /// As where a device that is empty leaves the ring: nobody has anything to give away, and copies
  /// are missing.
  @Test
  void aRingIsCompleteWhenMissingCopiesAreMadeToo() {
    ModelState state = put(primary(0), primary(2));
    Ring ring = moved();
    world.nodes().stream().filter(node -> node != other).forEach(node -> node.device.ring = ring);
    pass(5 * SECOND);
    assertThat(status(primary(0)).ring().settled()).isTrue();
    assertThat(status(primary(0)).ring().complete()).isFalse();
    other.device.ring = ring;
    pass(20 * SECOND);
    assertThat(other.device.state(HASH)).isEqualTo(state);
    assertThat(status(primary(0)).ring().complete()).isTrue();
    assertThat(isComplete(primary(0), ring.version())).isTrue();
    assertThat(isComplete(primary(0), ring.version() + 1)).isFalse();
  }

  private static boolean isComplete(SimNode node, long version) {
    return node.replicator.status().isComplete(Space.objects(0), version);
  }

  @Test
  void aCopyIsKeptWhileANewPrimaryStillHasTheOldRing() {
    put(primary(0), primary(1), primary(2));
    world.nodes().forEach(node -> node.device.ring = node == other ? node.device.ring : moved());
    pass(60 * SECOND);
    assertThat(primary(1).device.state(HASH)).isNotNull();
    assertThat(status(primary(1)).pass().waiting())
        .containsExactly(PeerHealth.label(deviceOf(other)) + " had another ring in this pass");
    assertThat(status(primary(1)).backlog().handoffsKept()).isEqualTo(1);
  }

  @Test
  void aCopyThatCannotLeaveInTheFirstPassOfARingDoesNotWaitForTheInterval() {
    primary(1).device.write(HASH, put(primary(0), primary(2)));
    Ring ring = moved();
    world.nodes().forEach(node -> node.device.ring = ring);
    pass(4 * SECOND);
    assertThat(primary(1).device.state(HASH)).as("its row is still due").isNotNull();
    primary(1).device.clearDue();
    pass(12 * SECOND);
    assertThat(primary(1).device.state(HASH)).isNull();
  }

  @Test
  void aFormerPrimaryThatWasCutOffDoesNotBringBackADeletedCopy() {
    Timestamp old = ForeignClock.of(longAgo(9).data().timestamp().ticks(), 0, 1, false);
    ModelState copy =
        new ModelState(new DataClock(old, false, new BodyEtag(0, 7), 7), 1, old, 1, old, 1);
    SimNode former = primary(1);
    List<SimNode> present = List.of(primary(0), primary(2), other);
    present.forEach(node -> cut(former, node));
    primaries.forEach(node -> node.device.write(HASH, node == former ? copy : lapsedTombstone()));
    primaries.forEach(node -> node.device.clearDue());
    world.adopt(moved(), 1);
    pass(200 * SECOND);
    assertThat(present)
        .as("the deletion is forgotten")
        .allMatch(node -> node.device.state(HASH) == null);

    former.horizon =
        Optional.of(Horizon.of(former.now(), Map.of(SimDevice.CONTAINER, former.now())));
    world.calmDown();
    pass(200 * SECOND);
    assertThat(present).as("it stays deleted").allMatch(node -> node.device.state(HASH) == null);
    assertThat(status(former).backlog().handoffsHeld()).isEqualTo(1);
  }

  private Ring moved() {
    return world.moved(partition, primary(1).device.id, other.device.id);
  }

  /// A tombstone whose time is over long ago.
  private ModelState lapsedTombstone() {
    return ModelState.tombstone((world.now() - 3 * SimWorld.RECLAIM_AGE.toMillis()) * 100);
  }

  private ModelState longAgo(int reclaimAges) {
    long then = world.now() - reclaimAges * SimWorld.RECLAIM_AGE.toMillis();
    return ModelState.put(then * 100, 7, 1);
  }

  @Test
  void aLapsedTombstoneIsPurgedWhenAllOthersHaveIt() {
    ModelState tombstone = lapsedTombstone();
    primaries.forEach(node -> node.device.write(HASH, tombstone));
    primaries.forEach(node -> node.device.clearDue());
    pass(90 * SECOND);
    assertThat(primaries).allMatch(node -> node.device.state(HASH) == null);
  }

  @Test
  void withoutALaterReadingOfTheHorizonATombstoneStaysAndSpreads() {
    Instant before = Instant.ofEpochMilli(world.now()).minus(SimWorld.RECLAIM_AGE.multipliedBy(4));
    primary(0).device.write(HASH, lapsedTombstone());
    primary(0).device.clearDue();
    for (Horizon known :
        List.of(
            Horizon.UNKNOWN,
            Horizon.of(before, Map.of()),
            Horizon.of(Instant.MAX, Map.of(SimDevice.CONTAINER, before)))) {
      primaries.forEach(node -> node.horizon = Optional.of(known));
      pass(90 * SECOND);
      assertThat(primaries).as("%s", known).allMatch(node -> node.device.state(HASH) != null);
    }
    primaries.forEach(node -> node.horizon = Optional.empty());
    pass(90 * SECOND);
    assertThat(primaries).allMatch(node -> node.device.state(HASH) == null);
  }

  @Test
  void aLapsedTombstoneIsKeptAndCountedWhileOnePrimaryIsAway() {
    ModelState tombstone = lapsedTombstone();
    primary(2).crash();
    List.of(primary(0), primary(1)).forEach(node -> node.device.write(HASH, tombstone));
    List.of(primary(0), primary(1)).forEach(node -> node.device.clearDue());
    pass(90 * SECOND);
    assertThat(primary(0).device.state(HASH)).isEqualTo(tombstone);
    assertThat(status(primary(0)).backlog().tombstonesKept()).isEqualTo(1);
    primary(2).start();
    pass(150 * SECOND);
    assertThat(primaries).allMatch(node -> node.device.state(HASH) == null);
  }

  @Test
  void aLapsedTombstoneIsPushedToAPrimaryThatHasWhatItDeleted() {
    ModelState live = longAgo(4);
    primary(2).device.write(HASH, live);
    ModelState tombstone = lapsedTombstone();
    List.of(primary(0), primary(1)).forEach(node -> node.device.write(HASH, tombstone));
    world.nodes().forEach(node -> node.device.clearDue());
    pass(120 * SECOND);
    assertThat(primaries).allMatch(node -> node.device.state(HASH) == null);
  }

  @ParameterizedTest(name = "before {0}")
  @ValueSource(strings = {"mark", "differing", "tombstones"})
  void aTombstoneThatComesWhileAPassIsUnderWayIsNotPurgedByIt(String moment) {
    ModelState live = longAgo(4);
    primaries.forEach(node -> node.device.write(HASH, live));
    primaries.forEach(node -> node.device.clearDue());
    ModelState tombstone = lapsedTombstone();
    SimNode first = primary(0);
    world.before(
        first,
        moment,
        () -> {
          first.device.write(HASH, tombstone);
          first.device.clearDue();
        });
    first.replicator.passNow();
    pass(2 * SECOND);
    assertThat(first.device.state(HASH)).isEqualTo(tombstone);
    pass(120 * SECOND);
    assertThat(primaries).allMatch(node -> node.device.state(HASH) == null);
  }

  /// By the look with which the pass begins, all primaries are equal.
  @Test
  void aTombstoneThatComesAfterTheLookOfARoutinePassIsNotPurgedByIt() {
    ModelState live = longAgo(4);
    primaries.forEach(node -> node.device.write(HASH, live));
    primaries.forEach(node -> node.device.clearDue());
    SimNode first = primary(0);
    ModelState tombstone = lapsedTombstone();
    world.before(
        first,
        "mark",
        () -> {
          first.device.write(HASH, tombstone);
          first.device.clearDue();
        });

    pass(30 * SECOND);

    assertThat(calls("look")).isPositive();
    assertThat(primaries).noneMatch(node -> live.equals(node.device.state(HASH)));
    assertThat(first.device.state(HASH)).isEqualTo(tombstone);
  }

  @Test
  void aPassThatIsWantedBeginsAtOnce() {
    ModelState state = put(primary(0));
    primary(0).replicator.passNow();
    pass(2 * SECOND);
    assertThat(primaries).allMatch(node -> state.equals(node.device.state(HASH)));
    assertThat(status(primary(0)).moved().objects()).isEqualTo(2);
    assertThat(status(primary(0)).pass().lastComplete()).isPresent();
  }
}
