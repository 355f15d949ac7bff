package org.martlet.clusterclient.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.clusterclient.quorum.WriteDecisionTest.majority;
import static org.martlet.clusterclient.quorum.WriteDecisionTest.outcome;

import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.quorum.Vote.Voter;
import org.martlet.clusterclient.quorum.WriteRules.Conflicts;
import org.martlet.clusterclient.quorum.WriteRules.Missing;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Consistency;
import org.martlet.common.protocol.Standing;

class UploadDecisionTest {
  private static final DurabilityRule THREE = DurabilityRule.of(WriteQuorum.MAJORITY, 3, 3);

  private final UploadDecision upload =
      new UploadDecision(
          new WriteRules(
              THREE, majority(3, Consistency.STRONG), Conflicts.OUTBID, Missing.ANSWER, 201, 3));

  @Test
  void beginsWhenAllConsent() {
    consent(0);
    assertThat(consent(1)).containsExactly(new Effect.Grace());
    assertThat(consent(2)).containsExactly(new UploadEffect.Begin(Set.of(0, 1, 2)));
  }

  @Test
  void beginsWithoutTheOneThatIsSlowToConsent() {
    consent(0);
    consent(2);
    assertThat(upload.graceOver(1)).containsExactly(new UploadEffect.Begin(Set.of(0, 2)));
    assertThat(consent(1)).containsExactly(new UploadEffect.Join(1));
  }

  @Test
  void replacesWhoRefusesAsFullBeforeTheBody() {
    assertThat(upload.answered(1, 0, vote(0, 507))).containsExactly(new Effect.Ask(0));
    assertThat(upload.failed(1, 1)).containsExactly(new Effect.Ask(1));
  }

  @Test
  void isUnavailableBeforeTheBodyWhenTooFewConsent() {
    consent(0);
    upload.exhausted(1, 1);
    List<UploadEffect> effects = upload.exhausted(1, 2);
    assertThat(effects)
        .containsExactly(new Effect.Finish(new Effect.Outcome(503, null, true), true));
  }

  @Test
  void outbidsBeforeTheBody() {
    consent(0);
    assertThat(upload.answered(1, 1, conflict(1, 80)))
        .containsExactly(new Effect.Repeat(Timestamp.ofTicks(80)));
    assertThat(upload.consented(1, 0, Vote.consent(voter(0), Standing.VOTER))).isEmpty();
    assertThat(upload.round()).isEqualTo(2);
  }

  @Test
  void oneThatHasTheObjectRefusesACreationForAll() {
    consent(0);
    Vote exists = vote(1, 412);
    assertThat(upload.answered(1, 1, exists))
        .containsExactly(new Effect.Finish(new Effect.Outcome(412, exists), true));
  }

  @Test
  void goesOnWithoutADeviceThatBreaksOffAsLongAsAQuorumIsLeft() {
    beginAll();
    assertThat(upload.failed(1, 0)).isEmpty();
    assertThat(upload.failed(1, 1))
        .containsExactly(new Effect.Finish(new Effect.Outcome(503, null, true), true));
  }

  /// A further pass has no condition, and would overrule the device that has seen the object
  // change.
  @ParameterizedTest
  @CsvSource({"500, true", "409, false"})
  void aClaimedUploadIsNotCompletedAfterARefusal(int status, boolean isCompleted) {
    UploadDecision claimed =
        UploadDecision.completable(WriteRules.plain(THREE, majority(3, Consistency.STRONG)));
    for (int slot = 0; slot < 3; slot++) {
      assertThat(claimed.consented(1, slot, Vote.consent(voter(slot), Standing.VOTER)))
          .doesNotHaveAnyElementsOfTypes(Effect.Finish.class);
    }
    assertThat(claimed.failed(1, 2)).isEmpty();
    assertThat(claimed.bodyEnded()).isEmpty();
    assertThat(claimed.answered(1, 0, vote(0, 201))).isEmpty();

    assertThat(outcome(claimed.answered(1, 1, vote(1, status))).status()).isEqualTo(503);
    assertThat(claimed.isIncomplete()).isEqualTo(isCompleted);
  }

  @Test
  void dropsASlowDeviceOnlyWhileAQuorumIsLeft() {
    beginAll();
    assertThat(upload.stalled(1, Set.of(2))).containsExactly(new UploadEffect.Drop(2));
    assertThat(upload.stalled(1, Set.of(1))).isEmpty();
  }

  @Test
  void dropsNobodyWhileAllStandStillTogether() {
    beginAll();
    assertThat(upload.stalled(1, Set.of(0, 1, 2))).isEmpty();
    assertThat(upload.stalled(1, Set.of(1, 2))).isEmpty();
    assertThat(upload.stalled(1, Set.of(1))).containsExactly(new UploadEffect.Drop(1));
  }

  @Test
  void isUnavailableWhenThoseThatStandStillAreNeededAndStuck() {
    beginAll();
    assertThat(upload.stuck(1, Set.of())).isEmpty();
    assertThat(upload.stuck(1, Set.of(1, 2)))
        .containsExactly(new Effect.Finish(new Effect.Outcome(503, null, true), true));
  }

  @Test
  void goesOnWithoutAStuckDeviceThatIsNotNeeded() {
    beginAll();
    assertThat(upload.stuck(1, Set.of(1))).containsExactly(new UploadEffect.Drop(1));
  }

  @Test
  void outbidsOnlyWhenItHasHeardAMajority() {
    assertThat(upload.answered(1, 1, conflict(1, 80))).isEmpty();

    assertThat(upload.answered(1, 2, conflict(2, 90)))
        .containsExactly(new Effect.Repeat(Timestamp.ofTicks(90)));
  }

  /// The third may be the only one that has a write which has ended.
  @Test
  void doesNotBeginOnTheWordOfAHandoffOrOfADeviceThatIsBeingFilled() {
    consent(0);
    assertThat(upload.consented(1, 1, Vote.consent(voter(1), Standing.FILLING))).isEmpty();
    assertThat(upload.consented(1, upload.slots().addSlot(), consent("h", "x"))).isEmpty();

    assertThat(upload.answered(1, 2, conflict(2, 80)))
        .containsExactly(new Effect.Repeat(Timestamp.ofTicks(80)));
  }

  @ParameterizedTest
  @CsvSource({"STRONG, 503", "AVAILABLE, 201"})
  void goesOnWithHandoffsOnlyWhereThePolicyLetsIt(Consistency consistency, int status) {
    UploadDecision other = new UploadDecision(WriteRules.plain(THREE, majority(3, consistency)));
    other.consented(1, 0, consent("d0", "a"));
    other.consented(1, 1, consent("d1", "b"));
    other.consented(1, 2, consent("h", "c"));
    List<UploadEffect> effects = other.failed(1, 1);
    if (effects.isEmpty()) {
      other.bodyEnded();
      other.answered(1, 0, vote(0, 201));
      effects = other.answered(1, 2, new Vote(new Voter("h", "c", true), 201, null));
    }

    assertThat(outcome(effects)).isEqualTo(new Effect.Outcome(status, null, true));
  }

  @Test
  void asksADeviceOnASecondServerBeforeTheBody() {
    upload.consented(1, 0, consent("d0", "a"));
    upload.consented(1, 1, consent("d1", "a"));
    upload.failed(1, 2);
    assertThat(upload.consented(1, 2, consent("h1", "a"))).containsExactly(new Effect.Ask(3));

    assertThat(upload.consented(1, 3, consent("h2", "b")))
        .containsExactly(new UploadEffect.Begin(Set.of(0, 1, 2, 3)));
  }

  @Test
  void isUnavailableBeforeTheBodyWhereNobodyIsLeftOnASecondServer() {
    upload.consented(1, 0, consent("d0", "a"));
    upload.consented(1, 1, consent("d1", "a"));

    assertThat(upload.consented(1, 2, consent("h", "a"))).containsExactly(new Effect.Ask(3));
    assertThat(outcome(upload.exhausted(1, 3)).status()).isEqualTo(503);
  }

  private static Vote consent(String device, String server) {
    return Vote.consent(new Voter(device, server, device.startsWith("h")), Standing.VOTER);
  }

  @Test
  void aConflictAtTheEndCounts() {
    beginAll();
    upload.bodyEnded();
    upload.answered(1, 0, vote(0, 201));
    assertThat(upload.answered(1, 1, conflict(1, 80))).containsExactly(new Effect.Grace());
    assertThat(outcome(upload.graceOver(1)).status()).isEqualTo(201);
  }

  @Test
  void successBeforeTheEndOfTheBodyIsNone() {
    beginAll();
    assertThat(upload.answered(1, 0, vote(0, 201))).isEmpty();
    assertThat(outcome(upload.answered(1, 1, vote(1, 201))).status()).isEqualTo(503);
  }

  @Test
  void whatAQuorumRefusesIsRefused() {
    beginAll();
    upload.bodyEnded();
    upload.answered(1, 0, vote(0, 422));
    upload.answered(1, 1, vote(1, 422));
    assertThat(outcome(upload.answered(1, 2, vote(2, 201))).status()).isEqualTo(422);
  }

  @Test
  void oneCopyIsNotEnough() {
    beginAll();
    upload.bodyEnded();
    upload.answered(1, 0, vote(0, 201));
    upload.failed(1, 1);
    assertThat(outcome(upload.failed(1, 2)).status()).isEqualTo(503);
  }

  /// Whatever devices do, in whatever order: it ends, and success means enough complete bodies.
  @Property(tries = 3000)
  void neverClaimsSuccessThatIsNotDurable(
      @ForAll @IntRange(min = 1, max = 5) int replicas,
      @ForAll @Size(min = 40, max = 40) List<@IntRange(max = 9) Integer> script) {
    DurabilityRule rule = DurabilityRule.of(WriteQuorum.MAJORITY, replicas, 2);
    UploadRun run =
        new UploadRun(
            new WriteRules(
                rule,
                majority(replicas, Consistency.STRONG),
                Conflicts.OUTBID,
                Missing.ANSWER,
                201,
                3),
            script,
            replicas * 2);

    Effect.Outcome outcome = run.play();

    if (outcome.isSuccess()) {
      assertThat(rule.holds(run.complete())).isTrue();
    }
  }

  private void beginAll() {
    consent(0);
    consent(1);
    consent(2);
  }

  private List<UploadEffect> consent(int slot) {
    return upload.consented(upload.round(), slot, Vote.consent(voter(slot), Standing.VOTER));
  }

  private static Voter voter(int device) {
    return new Voter("d" + device, "s" + device, false);
  }

  private static Vote vote(int device, int status) {
    return new Vote(voter(device), status, null);
  }

  private static Vote conflict(int device, long stored) {
    return new Vote(voter(device), 409, Timestamp.ofTicks(stored));
  }
}
