package org.martlet.objectserver.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DueTargetsTest {
  @Test
  void replicasDivideTheTargetsAmongThem() {
    assertThat(DueTargets.shareOf(1, 3, 3)).isEqualTo(DueTargets.of(1));
    assertThat(DueTargets.shareOf(0, 1, 3)).isEqualTo(DueTargets.of(0, 1, 2));
    assertThat(DueTargets.shareOf(0, 2, 3)).isEqualTo(DueTargets.of(0, 2));
    assertThat(DueTargets.shareOf(2, 3, 1)).isEqualTo(DueTargets.of(2));
    assertThat(DueTargets.shareOf(0, 1, 100).mask()).isEqualTo(-1);
  }
}
