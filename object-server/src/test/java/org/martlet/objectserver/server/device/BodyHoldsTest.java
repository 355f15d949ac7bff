package org.martlet.objectserver.server.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.Timestamp;
import org.martlet.objectserver.server.TestClock;

class BodyHoldsTest {
  private static final Duration GRACE = Duration.ofMinutes(1);

  private final TestClock clock = new TestClock();
  private final BodyHolds holds = new BodyHolds(clock.ticker(), GRACE);

  private static BodyName body(int n) {
    return new BodyName(ObjectHash.MIN, new BodyId(Timestamp.ofTicks(n)));
  }

  @Test
  void aHoldThatFindsNoRoomHoldsEverything() {
    clock.advance(GRACE);
    for (int n = 1; n <= BodyHolds.LIMIT; n++) {
      holds.hold(body(n));
    }
    assertThat(holds.isHeld(body(0))).isFalse();
    holds.hold(body(0));
    assertThat(holds.isHeld(body(0))).isTrue();
    clock.advance(GRACE);
    assertThat(holds.isHeld(body(0))).isFalse();
  }

  @Test
  void aRenewedHoldKeepsNoOtherAlive() {
    holds.hold(body(1));
    holds.hold(body(2));
    clock.advance(GRACE.dividedBy(2));
    holds.hold(body(1));
    clock.advance(GRACE.dividedBy(2));
    assertThat(holds.isHeld(body(1))).isTrue();
    assertThat(holds.isHeld(body(2))).isFalse();
  }
}
