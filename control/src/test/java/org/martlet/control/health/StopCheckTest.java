package org.martlet.control.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingHolder;
import org.martlet.control.health.Verdict.Answer;
import org.martlet.control.layout.Layout;
import org.martlet.control.operator.UserMistake;

@Tag("slow")
class StopCheckTest {
  private static final Layout THREE = FakeMachines.replicated(3);
  private static final Layout CODED = FakeMachines.coded(3);

  @TempDir Path directory;
  private FakeMachines machines;

  private void start(Layout layout) throws Exception {
    machines = new FakeMachines(directory, layout);
  }

  private void mayStop(String machine) {
    assertThat(machines.check(machine).look()).isEqualTo(Verdict.YES);
  }

  private void mustWait(String machine, String... reasons) {
    assertThat(machines.check(machine).look())
        .isEqualTo(new Verdict(Answer.NOT_NOW, List.of(reasons)));
  }

  @Test
  void whileOneMachineIsAwayOnlyThatOneMayStop() throws Exception {
    start(THREE);
    mayStop("m1");
    machines.down.add("m2");
    mustWait("m1", "m2 is away: no answer: cannot connect to m2");
    mayStop("m2");
    machines.down.add("m3");
    mayStop("m2");
    machines.down.add("m1");
    assertThat(machines.check("m1").look().answer()).isEqualTo(Answer.UNKNOWN);
  }

  @Test
  void aMachineThatDrainsItsClientsCountsAsGone() throws Exception {
    start(THREE);
    machines.stopping.add("m2");
    mustWait("m1", "m2 is not ready: it answers 503: stopping");
  }

  @Test
  void aDiskThatIsDeadOrHasNoVoteHoldsAllOtherMachinesBack() throws Exception {
    start(THREE);
    machines.offline.add("m2/d1");
    mustWait("m1", "disk d1 of m2 is offline");
    mayStop("m2");
    machines.offline.clear();
    machines.voteless.add("m3/d2");
    mustWait("m1", "disk d2 of m3 does not count towards a quorum until repair has filled it");
    mayStop("m3");
  }

  @Test
  void aMachineCountsOnlyOnceItsPeersReachIt() throws Exception {
    start(THREE);
    machines.cuts.add("m2>m3");
    mustWait("m1", "m2 does not reach m3: no answer from m3");
    mayStop("m2");
    mayStop("m3");
  }

  @Test
  void aDiskCountsForBodiesOnlyWithTheFragmentsThatItHasMissed() throws Exception {
    start(CODED);
    mayStop("m1");
    machines.unfilled.add("m2/d1");
    mustWait("m1", "disk d1 of m2 may still lack fragments");
    machines.unfilled.clear();
    machines.missedByPass.put("m2/d1", List.of("m3:6200/d2"));
    mustWait("m1", "disk d1 of m2 may still lack fragments");
  }

  @Test
  void aBodyWithAFragmentToSpareDoesNotWaitForIt() throws Exception {
    start(FakeMachines.coded(6));
    machines.unfilled.add("m2/d1");
    mayStop("m1");
    machines.unfilled.add("m3/d1");
    assertThat(machines.check("m1").look().reasons()).hasSize(2);
  }

  @Test
  void aPreviousRingNeedsItsMajorityToo() throws Exception {
    start(THREE);
    RingHolder rings = machines.cluster.containerRing();
    Ring spread = rings.current();
    List<RingDevice> first = spread.devices().stream().filter(d -> d.ip().equals("m1")).toList();
    int[][] rows = {{first.getFirst().id().value(), first.getLast().id().value()}};
    rings.replace(Ring.of(1, first, rows, spread.version() - 1));
    rings.replace(spread);
    mustWait("m1", "its data is still on the way to the other machines");
    mayStop("m2");
    assertThat(machines.checkElsewhere("m1").look().reasons())
        .containsExactly("m2 uses other rings than are known here: a change is under way");
    rings.settled(rings.previous());
    mayStop("m1");
  }

  @Test
  void aLoneMachineHasNothingToWaitFor() throws Exception {
    start(FakeMachines.joined(1));
    machines.offline.add("m1/d1");
    assertThat(machines.check("m1").look().answer()).isEqualTo(Answer.NEVER);
  }

  @Test
  void theFirstMachineWaitsForTheFirstApply() throws Exception {
    start(FakeMachines.joined(3));
    mustWait("m1", "the other machines do not have their share yet: martlet cluster apply");
    mayStop("m2");
  }

  @Test
  void aReservationHoldsOthersBackUntilTheRestartOrItsEnd() throws Exception {
    start(THREE);
    assertThat(machines.check("m1").reserve()).isEqualTo(Verdict.YES);
    mustWait("m2", "m1 is about to stop");
    machines.restart("m1");
    assertThat(machines.check("m2").reserve()).isEqualTo(Verdict.YES);
    mustWait("m1", "m2 is about to stop");
    machines.pass(PeersPage.RESERVED);
    mayStop("m1");
  }

  @Test
  void twoMachinesNeverGetLeaveAtOnceWhereverTheSecondCutsIn() throws Exception {
    start(THREE);
    // A step for each server, of which four pages are asked.
    for (int step = 0; ; step += 4) {
      List<Verdict> verdicts = new ArrayList<>();
      int[] left = {step};
      machines.afterAnswer =
          (host, request) -> {
            if (left[0]-- == 0) {
              verdicts.add(machines.check("m2").reserve());
            }
          };
      verdicts.add(machines.check("m1").reserve());
      if (verdicts.size() == 1) {
        assertThat(step).isGreaterThan(50);
        return;
      }
      assertThat(verdicts).as("at request %d", step).containsOnlyOnce(Verdict.YES);
      List.of("m1", "m2").forEach(machines::restart);
    }
  }

  @Test
  void theLoserOfARaceTakesItsReservationBack() throws Exception {
    start(THREE);
    machines.afterAnswer =
        (host, request) -> {
          if (request.method().equals("PUT")) {
            machines.offline.add("m2/d1");
          }
        };
    assertThat(machines.check("m1").reserve().answer()).isEqualTo(Answer.NOT_NOW);
    mayStop("m2");
  }

  @Test
  void aMachineThatDoesNotSayWhetherItIsReservedMayBeAboutToStop() throws Exception {
    start(THREE);
    machines.vague.add("m2");
    mustWait("m1", "m2 is away: its answer could not be read");
  }

  @Test
  void garbledReportsGiveAVerdict() throws Exception {
    start(CODED);
    Random random = new Random(41);
    List<String> values = List.of("null", "[]", "{}", "1e999", "\"\\u001b\"", "[[1]]", "\"");
    machines.garbling =
        text -> {
          List<String> parts = new ArrayList<>(List.of(text.split("(?<=[:,])|(?=[,}])")));
          parts.set(random.nextInt(parts.size()), values.get(random.nextInt(values.size())));
          return String.join("", parts);
        };
    for (int round = 0; round < 15; round++) {
      assertThat(machines.check("m1").look().reasons()).noneMatch(one -> one.contains("\u001b"));
    }
    machines.garbling = text -> "[]";
    assertThat(machines.check("m1").look().answer()).isEqualTo(Answer.NOT_NOW);
  }

  @Test
  void aStrangerIsToldTheMachines() throws Exception {
    start(THREE);
    assertThatThrownBy(() -> machines.check("m9"))
        .isInstanceOf(UserMistake.class)
        .hasMessageContaining("m1, m2, m3");
  }
}
