package org.martlet.control.layout;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutageTest {
  private static Outage whileOneOfFourLeaves(Presence presence) {
    Layout from =
        Layouts.applied(Layouts.of(4)).changing(Layouts.at(4), member -> member.with(presence));
    return Outage.ofMachineDuring(from, Steps.all(from, Layouts.NOW));
  }

  @Test
  void aMachineMayStopWhileAnotherOneDrains() {
    assertThat(whileOneOfFourLeaves(Presence.DRAINING)).isEqualTo(new Outage(0, 0));
  }

  @Test
  void theReplicasOfADeadMachineAreMissingUntilTheyAreCopied() {
    Outage outage = whileOneOfFourLeaves(Presence.LOST);
    assertThat(outage.withoutMajority()).isPositive();
    assertThat(outage.withoutReplica()).isZero();
  }
}
