package org.martlet.control.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.http.Endpoint;
import org.martlet.common.job.JobStatus;
import org.martlet.control.cluster.DeadDiskConfig;
import org.martlet.control.layout.Disk;
import org.martlet.control.layout.DiskDrop;
import org.martlet.control.layout.ErasureWish;
import org.martlet.control.layout.Layout;
import org.martlet.control.layout.Member;
import org.martlet.control.layout.Pending;
import org.martlet.control.layout.Presence;
import org.martlet.control.layout.Steps;

/// The service of the machine `m1`, with the real planners and rollout.
@Tag("slow")
class DeadDisksTest {

  private static final Layout FOUR = SimulatedMachines.replicated(4, 3);
  private static final Duration HOUR = DeadDiskConfig.DEFAULT.after();

  @TempDir Path directory;

  private final List<Map<String, Object>> audit = new ArrayList<>();
  private final List<Runnable> rollouts = new ArrayList<>();
  private long nanos;
  private SimulatedMachines machines;
  private DeadDisks service;

  private void start(Layout layout, String... dead) throws Exception {
    machines = new SimulatedMachines(directory, layout);
    machines.offline.addAll(List.of(dead));
    service = service("m1");
  }

  private DeadDisks service(String host) {
    Ticker ticker =
        new Ticker() {
          @Override
          public long read() {
            return nanos;
          }
        };
    List<String> disks = machines.stored().named(host).disks().stream().map(Disk::name).toList();
    return new DeadDisks(
        machines.cluster,
        machines.client,
        new DeadDisks.Here(new Endpoint(host, 6200), () -> disks),
        DeadDiskConfig.DEFAULT,
        ticker,
        entry -> audit.add(entry.fields()),
        rollouts::add);
  }

  /// Looks now, and after this time.
  private void pass(Duration time) {
    service.look();
    nanos += time.toNanos();
    service.look();
  }

  private List<String> inRings(String host) {
    Layout layout = machines.stored();
    Member member = layout.named(host);
    return member.disks().stream()
        .filter(disk -> layout.isInRings(member, disk))
        .map(Disk::name)
        .toList();
  }

  private void assertLeftToAnOperator(String why) {
    long revision = machines.stored().revision();
    pass(HOUR);
    assertThat(service.status().note()).contains("d1 of m1 is dead, but", why);
    assertThat(machines.stored().revision()).isEqualTo(revision);
    assertThat(audit).isEmpty();
  }

  @Test
  void aDiskThatStaysDeadLeavesTheRingsOnceAndInOneWrite() throws Exception {
    start(FOUR, "m1/d1");

    pass(HOUR.minusMinutes(1));
    assertThat(service.status().note()).contains("d1 of m1 is dead. Unless it is back in 1 min");
    assertThat(machines.talk().requests()).as("it asks only its own server").isEqualTo(2);
    pass(Duration.ofMinutes(1));

    assertThat(machines.stored().revision()).isEqualTo(FOUR.revision() + 1);
    assertThat(inRings("m1")).containsExactly("d2", "d3");
    assertThat(service.status().state()).isEqualTo(JobStatus.State.RUNNING);
    pass(HOUR);
    assertThat(rollouts).singleElement().satisfies(Runnable::run);
    pass(HOUR);
    assertThat(Pending.of(machines.stored()).lines()).isEmpty();
    assertThat(service.status().note()).contains("d1 of m1 has left the cluster");
    assertThat(audit)
        .singleElement()
        .satisfies(
            entry ->
                assertThat(entry)
                    .containsEntry("resource", "m1:6200/d1")
                    .containsEntry("outcome", "done"));
  }

  @Test
  void theTimeBeginsAnewWhenTheDiskWasBackAndDoesNotRunWhileItOpens() throws Exception {
    start(FOUR, "m1/d1");
    pass(HOUR.minusMinutes(1));
    machines.offline.clear();
    machines.opening.add("m1/d1");
    pass(HOUR.multipliedBy(30));
    machines.offline.add("m1/d1");

    pass(HOUR.minusMinutes(1));

    assertThat(machines.stored().revision()).isEqualTo(FOUR.revision());
  }

  @Test
  void noMachineJudgesTheDisksOfAnother() throws Exception {
    start(FOUR, "m2/d1");
    machines.down.add("m3");

    pass(HOUR.multipliedBy(100));

    assertThat(machines.stored().revision()).isEqualTo(FOUR.revision());
    assertThat(service.status().note()).isEmpty();
  }

  @Test
  void aMachineStaysAMemberWhenItsOnlyDiskLeaves() throws Exception {
    start(SimulatedMachines.replicated(4, 1), "m1/d1");

    pass(HOUR);
    rollouts.forEach(Runnable::run);

    assertThat(machines.stored().named("m1").disks()).isEmpty();
    assertThat(Pending.of(machines.stored()).lines()).isEmpty();
  }

  @Test
  void aPauseHoldsItBack() throws Exception {
    start(FOUR, "m1/d1");
    service.pause();
    pass(HOUR);
    assertThat(inRings("m1")).contains("d1");

    service.resume();
    service.look();

    assertThat(inRings("m1")).doesNotContain("d1");
  }

  @Test
  void aMachineThatMissesAnotherWaitsAndTriesAgain() throws Exception {
    start(FOUR, "m1/d1");
    machines.down.add("m4");
    assertLeftToAnOperator("m4:6200 does not answer");

    machines.down.clear();
    IntStream.range(0, 10).forEach(look -> service.look());

    assertThat(inRings("m1")).doesNotContain("d1");
  }

  @Test
  void notWithoutTheStoredRecord() throws Exception {
    start(FOUR, "m1/d1");
    machines.hasMajority = false;
    assertLeftToAnOperator("the cluster layout is unavailable");
  }

  @Test
  void notWhileAnOperatorHasPausedReplication() throws Exception {
    start(FOUR, "m1/d1");
    machines.paused.add("m3");
    assertLeftToAnOperator("repair is paused on m3:6200");
  }

  @Test
  void notByRingsThatAnotherMachineHasJustReplaced() throws Exception {
    start(FOUR, "m1/d1");
    Layout marked = new DiskDrop(new Endpoint("m2", 6200), "d1").marked(FOUR);
    machines.changeElsewhere(Steps.next(marked, SimulatedMachines.NOW).orElseThrow());
    assertLeftToAnOperator("lacks the newest rings");
  }

  @Test
  void notForManyDisks() throws Exception {
    start(FOUR, "m1/d1", "m1/d2", "m1/d3");
    assertLeftToAnOperator("3 disks are not online");
  }

  @Test
  void notIfAPartitionHasLostItsMajority() throws Exception {
    start(FOUR, "m1/d1", "m2/d1");
    assertLeftToAnOperator("only replica of some writes");
  }

  @Test
  void notBesideADiskThatIsStillFilled() throws Exception {
    start(FOUR, "m1/d1");
    machines.voteless.add("m2/d1");
    assertLeftToAnOperator("only replica of some writes");
  }

  @Test
  void notWhileBodiesMayNeedItBecauseAnotherDiskLacksItsFragments() throws Exception {
    start(ErasureWish.founding(FOUR, new Scheme(2, 1), SimulatedMachines.NOW), "m1/d1");
    machines.lackingFragments.add("m2/d1");
    assertLeftToAnOperator("only replica of some writes");

    machines.lackingFragments.clear();
    IntStream.range(0, 10).forEach(look -> service.look());
    assertThat(inRings("m1")).as(service.status().note()).doesNotContain("d1");
  }

  @Test
  void notWithoutRoom() throws Exception {
    start(FOUR, "m1/d1");
    machines.fill = 0.86;
    assertLeftToAnOperator("% full");
  }

  @Test
  void notAtThePriceOfAReplica() throws Exception {
    start(SimulatedMachines.replicated(3, 1), "m1/d1");
    assertLeftToAnOperator("too few disks are left");
  }

  @Test
  void notAtThePriceOfAFailureDomain() throws Exception {
    Layout three = SimulatedMachines.joined(SimulatedMachines.replicated(1, 1), 3, 2);
    start(SimulatedMachines.applied(three), "m1/d1");
    assertLeftToAnOperator("a machine would have more of a partition");
  }

  @Test
  void notIfTheSchemeWouldNoLongerFit() throws Exception {
    start(
        ErasureWish.founding(
            SimulatedMachines.replicated(3, 2), new Scheme(4, 2), SimulatedMachines.NOW),
        "m1/d1");
    assertLeftToAnOperator("needs 6 disks");
  }

  @Test
  void changesThatNobodyHasConfirmedAreNotCarriedOut() throws Exception {
    start(SimulatedMachines.joined(FOUR, 5, 3), "m1/d1");
    assertLeftToAnOperator("other changes are pending");
  }

  @Test
  void furtherDisksFollowWhileDataMovesUntilServersWouldForgetARing() throws Exception {
    start(SimulatedMachines.replicated(4, 5));
    machines.fill = 0.2;
    for (int disk = 1; disk <= 4; disk++) {
      machines.offline.add("m1/d" + disk);
      pass(HOUR);
    }

    assertThat(inRings("m1")).containsExactly("d4", "d5");
    assertThat(service.status().note()).contains("data still moves from earlier changes");
  }

  @Test
  void aServerThatWasRestartedFinishesTheDrop() throws Exception {
    Layout marked = new DiskDrop(new Endpoint("m1", 6200), "d1").marked(FOUR);
    start(Steps.next(marked, SimulatedMachines.NOW).orElseThrow(), "m1/d1");

    service.look();
    rollouts.forEach(Runnable::run);

    assertThat(machines.stored().named("m1").disk("d1")).isEmpty();
  }

  @Test
  void aDiskThatIsReplacedDuringTheMoveWaitsForApply() throws Exception {
    start(FOUR, "m1/d1");
    pass(HOUR);
    machines.offline.clear();
    machines.changeElsewhere(
        machines
            .stored()
            .changing(
                new Endpoint("m1", 6200),
                one -> one.changing("d1", disk -> disk.with(Presence.STAYING))));

    rollouts.forEach(Runnable::run);
    pass(HOUR);

    assertThat(Pending.of(machines.stored()).lines()).containsExactly("add disk d1 of m1");
  }
}
