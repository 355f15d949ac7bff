package org.martlet.clusterclient.quorum;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.martlet.clusterclient.quorum.Effect.Outcome;
import org.martlet.clusterclient.quorum.Vote.Past;
import org.martlet.clusterclient.quorum.Vote.Voter;
import org.martlet.clusterclient.quorum.WriteRules.Conflicts;
import org.martlet.clusterclient.quorum.WriteRules.Missing;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Standing;

class WriteDecisionTest {
  private static final DurabilityRule THREE = DurabilityRule.of(WriteQuorum.MAJORITY, 3, 3);

  private final WriteDecision put = decision(Consistency.STRONG, Conflicts.OUTBID);

  /// The primaries are d0, d1 and so on.
  static MajorityRule majority(int replicas, Consistency consistency) {
    Set<String> primaries = IntStream.range(0, replicas).mapToObj(i -> "d" + i).collect(toSet());
    return new MajorityRule(new Electorate(List.of(primaries)), consistency);
  }

  private static WriteDecision decision(Consistency consistency, Conflicts conflicts) {
    return new WriteDecision(
        new WriteRules(THREE, majority(3, consistency), conflicts, Missing.ANSWER, 201, 3));
  }

  @Test
  void asksADeviceForEveryCopy() {
    assertThat(put.start())
        .containsExactly(new Effect.Ask(0), new Effect.Ask(1), new Effect.Ask(2));
  }

  @Test
  void givesTheOthersAGraceOnceAQuorumAgrees() {
    assertThat(put.answered(1, 0, vote(0, 201))).isEmpty();
    assertThat(put.answered(1, 1, vote(1, 201))).containsExactly(new Effect.Grace());
    assertThat(outcome(put.graceOver(1)).status()).isEqualTo(201);
  }

  @Test
  void isDecidedAtOnceWhenAllHaveAnswered() {
    put.answered(1, 0, vote(0, 201));
    put.answered(1, 1, vote(1, 201));
    assertThat(outcome(put.answered(1, 2, vote(2, 201))).status()).isEqualTo(201);
    assertThat(put.graceOver(1)).isEmpty();
  }

  @Test
  void replacesADeviceThatFailsOrIsFull() {
    assertThat(put.failed(1, 1)).containsExactly(new Effect.Ask(1));
    assertThat(put.answered(1, 2, vote(2, 507))).containsExactly(new Effect.Ask(2));
  }

  @Test
  void isUnavailableWhenTooFewAreLeft() {
    put.answered(1, 0, vote(0, 201));
    put.exhausted(1, 1);
    assertThat(outcome(put.exhausted(1, 2)).status()).isEqualTo(503);
  }

  @Test
  void saysSoWhereAQuorumLacksTheAbility() {
    assertThat(put.answered(1, 0, vote(0, 501))).containsExactly(new Effect.Ask(0));
    put.exhausted(1, 0);
    put.answered(1, 1, vote(1, 501));
    put.exhausted(1, 1);
    assertThat(outcome(put.answered(1, 2, vote(2, 201))).status()).isEqualTo(501);
  }

  @Test
  void isUnavailableWhereOnlyOneLacksTheAbility() {
    put.answered(1, 0, vote(0, 501));
    put.exhausted(1, 0);
    put.exhausted(1, 1);
    assertThat(outcome(put.answered(1, 2, vote(2, 201))).status()).isEqualTo(503);
  }

  @ParameterizedTest
  @CsvSource({"STRONG, 503", "AVAILABLE, 201"})
  void handoffsCountOnlyWhereThePolicyLetsThem(Consistency consistency, int status) {
    WriteDecision write = decision(consistency, Conflicts.OUTBID);
    write.answered(1, 0, vote(0, 201));
    write.failed(1, 1);
    assertThat(write.answered(1, 1, handoff(201))).as("the third may still answer").isEmpty();
    write.failed(1, 2);

    Outcome outcome = outcome(write.exhausted(1, 2));

    assertThat(outcome.status()).isEqualTo(status);
    assertThat(outcome.lacksMajority()).isTrue();
  }

  @Test
  void swiftsQuorumDoesNotLowerTheMajority() {
    DurabilityRule one = DurabilityRule.of(WriteQuorum.SWIFT, 2, 2);
    WriteDecision write = new WriteDecision(WriteRules.plain(one, majority(2, Consistency.STRONG)));

    assertThat(write.answered(1, 0, vote(0, 201))).isEmpty();
    assertThat(outcome(write.exhausted(1, 1)).status()).isEqualTo(503);
  }

  @Test
  void aDeviceThatIsBeingFilledCountsOnlyTogetherWithAll() {
    put.answered(1, 0, vote(0, 201));
    Vote filling =
        new Vote(vote(1, 201).voter(), 201, null, null, Standing.FILLING, Past.NEVER_HELD);

    assertThat(put.answered(1, 1, filling)).isEmpty();
    assertThat(outcome(put.answered(1, 2, vote(2, 201))).status()).isEqualTo(201);
  }

  @Test
  void waitsForAnOptionalPrimaryThatTheMajorityNeeds() {
    put.slots().makeOptional(1);
    int standIn = put.slots().addSlot();
    put.answered(1, 0, vote(0, 201));
    put.answered(1, standIn, handoff(201));

    assertThat(put.exhausted(1, 2)).containsExactly(new Effect.Need(1));
    assertThat(outcome(put.answered(1, 1, vote(1, 201))).status()).isEqualTo(201);
  }

  @Test
  void isDoneIfAMajorityTookItWhoeverElseRefuses() {
    assertThat(put.answered(1, 0, conflict(0, 70))).isEmpty();
    assertThat(put.answered(1, 1, vote(1, 201))).isEmpty();

    assertThat(outcome(put.answered(1, 2, vote(2, 201))).status()).isEqualTo(201);
  }

  @Test
  void outbidsTheNewestClockIfNoMajorityCanHaveHeldIt() {
    put.answered(1, 0, vote(0, 201));
    assertThat(put.answered(1, 1, conflict(1, 90))).isEmpty();

    assertThat(put.answered(1, 2, conflict(2, 70)))
        .containsExactly(new Effect.Repeat(Timestamp.ofTicks(90)));
    assertThat(put.round()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void isUnavailableIfASilentPrimaryMayHaveMadeAMajority(Consistency consistency) {
    WriteDecision write = decision(consistency, Conflicts.OUTBID);
    write.answered(1, 0, vote(0, 201));
    write.answered(1, 1, conflict(1, 70));
    write.failed(1, 2);

    assertThat(outcome(write.answered(1, 2, handoff(201))).status()).isEqualTo(503);
  }

  @ParameterizedTest
  @CsvSource({"HELD, 201", "UNKNOWN, 503"})
  void isNotRepeatedIfARefusingDeviceHadItOrMayHave(Past past, int status) {
    put.answered(1, 0, vote(0, 201));
    put.answered(1, 1, conflict(1, 70));

    assertThat(outcome(put.answered(1, 2, conflict(2, 70).with(past))).status()).isEqualTo(status);
  }

  @Test
  void ignoresAnswersOfAnEarlierRound() {
    put.answered(1, 0, conflict(0, 70));
    put.answered(1, 1, conflict(1, 70));

    assertThat(put.answered(1, 2, vote(2, 201))).isEmpty();
    assertThat(put.failed(1, 2)).isEmpty();
    put.answered(2, 0, vote(0, 201));
    assertThat(put.answered(2, 1, vote(1, 201))).containsExactly(new Effect.Grace());
  }

  @Test
  void countsAConflictAsDoneOnceItsClockIsAboveAMajority() {
    put.answered(1, 0, conflict(0, 70));
    put.answered(1, 1, conflict(1, 70));

    put.answered(2, 0, conflict(0, 99));
    put.answered(2, 1, conflict(1, 99));

    assertThat(outcome(put.exhausted(2, 2)))
        .returns(201, Outcome::status)
        .returns(false, Outcome::lacksMajority);
  }

  @Test
  void withoutAMajorityCountsAConflictAsDoneWhenTheRoundsAreUsedUp() {
    WriteDecision write = decision(Consistency.AVAILABLE, Conflicts.OUTBID);
    List<Effect> last = List.of();
    for (int round = 1; round <= 3; round++) {
      assertThat(write.round()).isEqualTo(round);
      write.answered(round, 0, conflict(0, 70 + round));
      write.answered(round, 1, handoff(201));
      last = write.exhausted(round, 2);
    }

    assertThat(outcome(last)).returns(201, Outcome::status).returns(true, Outcome::lacksMajority);
  }

  @Test
  void withoutAMajorityAPostLooksForTheObjectOnHandoffs() {
    WriteDecision post = post();
    post.answered(1, 0, vote(0, 404));
    post.answered(1, 1, handoff(202));

    assertThat(post.answered(1, 2, new Vote(new Voter("h2", "y", true), 404, null)))
        .containsExactly(new Effect.Ask(3), new Effect.Ask(4));
    post.answered(1, 3, new Vote(new Voter("h3", "z", true), 202, null));
    assertThat(outcome(post.exhausted(1, 4)).status()).isEqualTo(202);
  }

  @Test
  void aPostThatFoundOneCopyIsNeither202Nor404() {
    WriteDecision post = post();
    post.answered(1, 0, vote(0, 202));
    post.answered(1, 1, vote(1, 404));

    assertThat(outcome(post.answered(1, 2, vote(2, 404))).status()).isEqualTo(503);
  }

  @Test
  void aPostToNothingIsNotFound() {
    WriteDecision post = post();
    post.answered(1, 0, vote(0, 404));
    post.answered(1, 1, vote(1, 404));

    assertThat(outcome(post.answered(1, 2, vote(2, 404))).status()).isEqualTo(404);
  }

  @Test
  void asksFurtherDevicesWhereOnlyASecondServerIsMissing() {
    put.answered(1, 0, onServer("a", 0));
    put.answered(1, 1, onServer("a", 1));
    put.failed(1, 2);

    assertThat(put.answered(1, 2, onServer("a", 3))).containsExactly(new Effect.Ask(3));
    assertThat(put.failed(1, 3)).containsExactly(new Effect.Ask(3));
    assertThat(outcome(put.answered(1, 3, onServer("b", 4))).status()).isEqualTo(201);
  }

  @Test
  void isUnavailableWhereNobodyIsLeftOnASecondServer() {
    put.answered(1, 0, onServer("a", 0));
    put.answered(1, 1, onServer("a", 1));

    assertThat(put.answered(1, 2, onServer("a", 2))).containsExactly(new Effect.Ask(3));
    assertThat(outcome(put.exhausted(1, 3)).status()).isEqualTo(503);
  }

  private static Vote handoff(int status) {
    return new Vote(new Voter("h1", "x", true), status, null);
  }

  private static Vote onServer(String server, int device) {
    return new Vote(new Voter("d" + device, server, false), 201, null);
  }

  /// Whatever devices answer, in whatever order: it ends, and success means enough copies with the
  /// last clock.
  @Property(tries = 2000)
  void neverClaimsSuccessThatIsNotDurable(
      @ForAll @IntRange(min = 1, max = 5) int replicas,
      @ForAll boolean delete,
      @ForAll Consistency consistency,
      @ForAll @Size(min = 40, max = 40) List<@IntRange(max = 11) Integer> script) {
    DurabilityRule rule = DurabilityRule.of(WriteQuorum.MAJORITY, replicas, 2);
    WriteRules rules =
        new WriteRules(
            rule,
            majority(replicas, consistency),
            Conflicts.OUTBID,
            delete ? Missing.COUNTS_AS_DONE : Missing.ANSWER,
            delete ? 204 : 201,
            3);
    WriteRun run = new WriteRun(rules, script, replicas * 2);

    Outcome outcome = run.play();

    if (outcome.isSuccess()) {
      assertThat(rule.holds(run.acknowledged())).isTrue();
      if (consistency == Consistency.STRONG || !outcome.lacksMajority()) {
        assertThat(run.acknowledged())
            .filteredOn(voter -> !voter.handoff())
            .hasSizeGreaterThan(replicas / 2);
      }
    }
  }

  private static WriteDecision post() {
    return new WriteDecision(
        new WriteRules(
            THREE,
            majority(3, Consistency.AVAILABLE),
            Conflicts.OVERTAKEN,
            Missing.ASK_ANOTHER,
            202,
            3));
  }

  static Outcome outcome(List<? extends UploadEffect> effects) {
    assertThat(effects).hasSize(1).first().isInstanceOf(Effect.Finish.class);
    return ((Effect.Finish) effects.getFirst()).outcome();
  }

  private static Vote conflict(int device, long stored) {
    return new Vote(new Voter("d" + device, "s" + device, false), 409, Timestamp.ofTicks(stored));
  }

  private static Vote vote(int device, int status) {
    return new Vote(new Voter("d" + device, "s" + device, false), status, null);
  }
}
