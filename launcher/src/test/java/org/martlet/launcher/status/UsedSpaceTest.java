package org.martlet.launcher.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UsedSpaceTest {
  /// 1,000 bytes with three replicas.
  private static final ClusterStatus.Capacity CAPACITY =
      new ClusterStatus.Capacity(
          10_000,
          3_500,
          6_500,
          true,
          List.of(new ClusterStatus.PolicyCapacity(0, "p", 3, 1, 1_000, null, null, null, 0)));

  private static final UsedSpace.OnDevices DEVICES = new UsedSpace.OnDevices(3_000, 200);

  @Test
  void theFiguresAddUpToTheUsedSpace() {
    assertThat(UsedSpace.of(CAPACITY, DEVICES, Optional.of(new PartsSurvey.Bytes(100, 400)), 50))
        .isEqualTo(new UsedSpace(1_500, 300L, 1_200, 200, 300));
  }

  @Test
  void withoutListingsOnlyTheRemoversTellOfParts() {
    UsedSpace used = UsedSpace.of(CAPACITY, DEVICES, Optional.empty(), 50);
    assertThat(used).isEqualTo(new UsedSpace(2_850, null, 150, 200, 300));
    assertThat(used.text()).startsWith("objects and open uploads ");
  }

  @Test
  void listingsThatAreBehindMakeNoFigureNegative() {
    assertThat(UsedSpace.of(CAPACITY, DEVICES, Optional.of(new PartsSurvey.Bytes(900, 900)), 0))
        .isEqualTo(new UsedSpace(0, 300L, 2_700, 200, 300));
  }
}
