package org.martlet.clusterclient.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.martlet.clusterclient.quorum.Agreement.Ask;
import org.martlet.clusterclient.quorum.Agreement.Await;
import org.martlet.clusterclient.quorum.Agreement.AwaitSlow;
import org.martlet.clusterclient.quorum.Agreement.Differ;
import org.martlet.clusterclient.quorum.Agreement.NoMajority;
import org.martlet.clusterclient.quorum.Agreement.Step;
import org.martlet.clusterclient.quorum.Agreement.Use;
import org.martlet.common.http.Headers;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.ShownState;
import org.martlet.common.protocol.Standing;

class AgreementTest {
  private static final List<String> ABC = List.of("a", "b", "c");
  private static final Electorate THREE = new Electorate(List.of(Set.copyOf(ABC)));

  private Agreement agreement = new Agreement(THREE, ABC, Set.of(), device -> 0);

  @Test
  void aHealthyReadAsksOneForTheObjectAndOneForItsState() {
    assertThat(steps()).containsExactly(full("a"), state("b"), new Await(2));
    shows(1, "x");
    assertThat(steps()).containsExactly(new Await(1));
    shows(0, "x");
    assertThat(steps()).containsExactly(new Use(0));
  }

  @Test
  void ofEqualResponsesTheNearestIsUsed() {
    agreement = new Agreement(THREE, ABC, Set.of(), ABC::indexOf);
    steps();
    shows(0, "x");
    shows(1, "y");
    assertThat(steps()).startsWith(full("c"));
    shows(2, "x");
    assertThat(steps()).containsExactly(new Use(0));
  }

  @Test
  void aFencedStateNeedsAllPrimariesHoweverSlow() {
    Headers fenced = Headers.of(BackendHeaders.STATE, "x", BackendHeaders.FENCED, "true");
    steps();
    shows(0, "x");
    agreement.answered(1, Standing.VOTER, ShownState.of(204, fenced));
    assertThat(steps()).containsExactly(state("c"), new Await(1));
    agreement.slow();
    assertThat(steps()).containsExactly(new AwaitSlow());
    agreement.answered(2, Standing.VOTER, ShownState.of(204, fenced));
    assertThat(steps()).containsExactly(new Use(0));
  }

  @Test
  void oneReplicaIsItsOwnMajority() {
    agreement =
        new Agreement(new Electorate(List.of(Set.of("a"))), List.of("a"), Set.of(), device -> 0);
    assertThat(steps()).containsExactly(full("a"), new Await(1));
    agreement.answered(0, Standing.FILLING, of("x"));
    assertThat(steps()).containsExactly(new Use(0));
  }

  @Test
  void theThirdDecidesADifferenceAndBringsTheBody() {
    steps();
    shows(0, "old");
    shows(1, "new");
    assertThat(steps()).containsExactly(full("c"), new Await(1));
    shows(2, "new");
    assertThat(steps()).containsExactly(new Use(2));
  }

  @Test
  void theThirdReplacesASlowDeviceWhoseResponseStillCounts() {
    steps();
    shows(0, "x");
    agreement.slow();
    assertThat(steps()).containsExactly(state("c"), new Await(1));
    shows(1, "x");
    assertThat(steps()).containsExactly(new Use(0));
  }

  @Test
  void theThirdIsAskedForTheBodyIfTheFirstFails() {
    steps();
    agreement.failed(0);
    assertThat(steps()).containsExactly(full("c"), new Await(1));
  }

  @Test
  void aSlowDeviceIsWaitedForOnlyIfTheMajorityNeedsIt() {
    steps();
    shows(0, "x");
    agreement.slow();
    steps();
    agreement.failed(2);
    assertThat(steps()).containsExactly(new AwaitSlow());
    agreement.failed(1);
    assertThat(steps()).containsExactly(new NoMajority());
  }

  @Test
  void aDeviceThatIsBeingFilledMakesNoMajority() {
    steps();
    agreement.answered(0, Standing.FILLING, of("0"));
    shows(1, "0");
    assertThat(steps()).containsExactly(state("c"), new Await(1));
    shows(2, "x");
    assertThat(steps()).containsExactly(new Differ(false));
  }

  @Test
  void aStateCountsWhicheverLookHasSeenIt() {
    agreement = new Agreement(THREE, ABC, Set.of("c"), device -> 0);
    steps();
    shows(0, "2");
    shows(1, "1");
    assertThat(steps()).as("the silent one is spared").containsExactly(new Differ(false));
    agreement.lookAgain();
    assertThat(steps()).containsExactly(full("a"), full("b"), new Await(1));
    shows(2, "3");
    shows(3, "2");
    assertThat(steps()).containsExactly(new Use(3));
  }

  @Test
  void oneDeviceIsNoMajorityHoweverOftenItAnswers() {
    agreement = new Agreement(THREE, ABC, Set.of("c"), device -> 0);
    for (int look = 0; look < 3; look++) {
      steps();
      shows(2 * look, "2");
      shows(2 * look + 1, "1");
      assertThat(steps()).containsExactly(new Differ(look > 0));
      agreement.lookAgain();
    }
    agreement.askEverybody();
    steps();
    shows(6, "2");
    shows(7, "1");
    assertThat(steps()).startsWith(full("c"));
  }

  @Test
  void whileDataMovesEachRingNeedsAMajority() {
    Electorate both = new Electorate(List.of(Set.of("a", "b", "d"), Set.copyOf(ABC)));
    agreement = new Agreement(both, List.of("d", "a", "c", "b"), Set.of(), device -> 0);
    assertThat(steps()).containsExactly(full("d"), state("a"), state("c"), new Await(2));
    agreement.answered(0, Standing.NEWCOMER, of("x"));
    shows(1, "x");
    assertThat(steps()).containsExactly(new Await(1));
    shows(2, "x");
    assertThat(steps())
        .as("c may have dropped a version since d and a have answered")
        .containsExactly(state("b"), new Await(1));
    shows(3, "x");
    assertThat(steps()).containsExactly(new Use(0));
  }

  /// It may hand the object over between the two responses.
  @Test
  void aDeviceThatHasLeftConfirmsOnlyWhatIsAskedAfterThat() {
    Electorate both = new Electorate(List.of(Set.of("new"), Set.of("old")));
    agreement = new Agreement(both, List.of("new", "old"), Set.of(), device -> 0);
    steps();
    agreement.answered(0, Standing.NEWCOMER, of("0"));
    agreement.answered(1, Standing.LEFT, of("0"));
    assertThat(steps()).containsExactly(new Differ(false));
    agreement.lookAgain();
    steps();
    agreement.answered(2, Standing.NEWCOMER, of("x"));
    assertThat(steps()).containsExactly(new Use(2));
  }

  /// It may have arrived without having been heard yet, and then counts in the present look.
  @Test
  void theResponseOfASlowDeviceIsKeptHoweverManyLooksItTakes() {
    steps();
    agreement.slow();
    steps();
    for (int look = 0; look < 4; look++) {
      shows(2 * look + 1, "b" + look);
      shows(2 * look + 2, "c" + look);
      assertThat(steps()).containsExactly(new Differ(false));
      agreement.lookAgain();
      assertThat(agreement.mayBeUsed(0)).isTrue();
      steps();
    }
    shows(0, "b3");
    assertThat(steps()).containsExactly(new Use(7));
  }

  @Test
  void responsesWithoutADigestAgreeWithNothing() {
    Headers clocks =
        Headers.of(BackendHeaders.STORED_TIMESTAMP, "5.0", BackendHeaders.DATA_TIMESTAMP, "5.0");
    steps();
    agreement.answered(0, Standing.VOTER, ShownState.of(200, clocks));
    agreement.answered(1, Standing.VOTER, ShownState.of(200, clocks));
    assertThat(steps()).containsExactly(full("c"), new Await(1));
    agreement.answered(2, Standing.VOTER, ShownState.of(200, clocks));
    assertThat(steps()).noneMatch(Use.class::isInstance);
  }

  @Test
  void devicesAgreeInRefusingAnInvalidRequest() {
    steps();
    agreement.answered(0, Standing.VOTER, ShownState.of(400, new Headers()));
    agreement.answered(1, Standing.VOTER, ShownState.of(400, new Headers()));
    assertThat(steps()).containsExactly(new Use(0));
  }

  /// Up to the first step that is no request.
  private List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    do {
      steps.add(agreement.next());
    } while (steps.getLast() instanceof Ask);
    return steps;
  }

  private void shows(int request, String digest) {
    agreement.answered(request, Standing.VOTER, of(digest));
  }

  private static ShownState of(String digest) {
    return ShownState.of(200, Headers.of(BackendHeaders.STATE, digest));
  }

  private static Ask full(String device) {
    return new Ask(device, true);
  }

  private static Ask state(String device) {
    return new Ask(device, false);
  }
}
