package org.martlet.control.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class DiskBenchTest {
  @Test
  void itTakesLittleOfTheFreeSpaceAndNothingOfANearlyFullDisk() throws IOException {
    assertThat(DiskBench.spareBytes(4L << 40, 20L << 40)).isEqualTo(2L << 30);
    assertThat(DiskBench.spareBytes(11L << 30, 20L << 30)).isEqualTo(1L << 30);
    assertThatThrownBy(() -> DiskBench.spareBytes(1L << 40, 20L << 40))
        .hasMessageContaining("too little free space");
  }
}
