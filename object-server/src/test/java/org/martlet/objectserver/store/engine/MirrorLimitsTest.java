package org.martlet.objectserver.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MirrorLimitsTest {
  private final MirrorLimits limits = new MirrorLimits(10_000);

  @Test
  void onlyAShortQueueGrowsBesideManyFullOnesOrOnAFullDisk() {
    assertThat(limits.admit(5000, 39_999, Long.MAX_VALUE)).isTrue();
    assertThat(limits.admit(5000, 40_000, Long.MAX_VALUE)).isFalse();
    assertThat(limits.admit(5000, 5000, 0)).isFalse();
    assertThat(limits.admit(999, 40_000, 0)).isTrue();
  }
}
