package org.martlet.control.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class SpareSpaceTest {
  @Test
  void itTakesLittleOfTheFreeSpaceAndNothingOfANearlyFullDisk() throws IOException {
    assertThat(SpareSpace.of(4L << 40, 20L << 40)).isEqualTo(2L << 30);
    assertThat(SpareSpace.of(11L << 30, 20L << 30)).isEqualTo(1L << 30);
    assertThatThrownBy(() -> SpareSpace.of(1L << 40, 20L << 40))
        .hasMessageContaining("too little free space");
  }
}
