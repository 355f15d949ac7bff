package org.martlet.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RemainingTest {
  private static ClusterStatus.Pass pass(
      String phase, long done, long moving, @Nullable Long seconds, String... waiting) {
    return new ClusterStatus.Pass(
        "n1:6200",
        "d1",
        "object",
        3,
        phase,
        done,
        moving,
        seconds,
        1 << 20,
        0,
        0,
        moving,
        0,
        0,
        0,
        null,
        List.of(waiting),
        List.of(),
        List.of());
  }

  @Test
  void theSlowestDeviceSaysHowLongItTakes() {
    ClusterStatus.Remaining remaining =
        Remaining.of(
            List.of(
                pass("handoffs", 50, 10, 60L),
                pass("handoffs", 20, 80, 2_400L, "it gives way to clients"),
                pass("idle", 0, 0, null)));
    assertThat(remaining.text())
        .isEqualTo("90 partitions have to move to another device: about 40 minutes left.");
    assertThat(remaining.done()).isEqualTo(70);
    assertThat(remaining.etaSeconds()).isEqualTo(2_400);
  }

  @Test
  void thereIsNoEstimateWhereItWouldBeAGuess() {
    for (ClusterStatus.Pass pass :
        List.of(
            pass("handoffs", 9, 10, 60L),
            pass("handoffs", 50, 10, null),
            pass("comparing", 50, 10, 60L),
            pass("handoffs", 50, 10, 60L, "10.0.0.3:6200/d1 does not answer"),
            pass("handoffs", 50, 10, 60L, "paused"))) {
      assertThat(Remaining.of(List.of(pass("handoffs", 50, 10, 60L), pass)).etaSeconds())
          .as(pass.toString())
          .isNull();
    }
    assertThat(Remaining.of(List.of(pass("handoffs", 0, 1, null))).text())
        .isEqualTo("1 partition has to move to another device.");
  }

  @Test
  void whereNothingMovesThatIsSaid() {
    assertThat(Remaining.of(List.of(pass("idle", 5, 0, null))).text())
        .isEqualTo("No device has data that belongs elsewhere.");
  }
}
